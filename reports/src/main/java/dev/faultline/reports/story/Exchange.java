package dev.faultline.reports.story;

import dev.faultline.history.Operation;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.trace.EventKind;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The events of one operation that had a part in its result.
 *
 * <p>An event has one cause, so the chain of causes has only the last reply of each quorum, which
 * may be the one that counted least. The others are found by rounds: a round begins when a node
 * sends requests and ends with the reply on which it acts. Replies that come later are left out.
 */
final class Exchange {
  /** The round of a reply to an earlier operation. */
  private static final long EARLIER = -1;

  private final Recording recording;
  private final Sendings sendings;
  private final Operation operation;
  private final long begins;
  private final long last;
  private final boolean open;

  /** The events in which the client began a round: the first, and replies on which it sent. */
  private final NavigableSet<Long> rounds = new TreeSet<>();

  private final List<Step> replies = new ArrayList<>();
  private final SortedSet<Long> events = new TreeSet<>();

  /**
   * @param until the last event of the story
   */
  Exchange(Recording recording, Sendings sendings, Operation operation, long until) {
    this.recording = recording;
    this.sendings = sendings;
    this.operation = operation;
    this.begins = recording.beginning(operation.id());
    long ends = recording.ending(operation.id());
    this.open = ends == 0 || ends > until;
    this.last = open ? lastUpTo(until) : ends;
    if (recording.step(begins).isPresent()) {
      gather();
    }
  }

  /** An operation that timed out has no last event of its own. */
  private long lastUpTo(long until) {
    return Moments.since(operation.completed(), recording.steps(), Step::time).stream()
        .findFirst()
        .map(step -> Math.min(until, step.event() - 1))
        .orElse(until);
  }

  private void gather() {
    rounds.add(begins);
    List<Step> arrivals = arrivals(operation.client(), begins, last + 1).toList();
    arrivals.stream().filter(this::isActedOn).map(Step::event).forEach(rounds::add);
    arrivals.stream().filter(this::counts).forEach(replies::add);
    events.add(begins);
    for (Step reply : replies) {
      events.addAll(chain(reply.event()));
      if (request(reply).isEmpty()) {
        addRequest(reply);
      }
    }
    if (!open) {
      events.addAll(chain(last));
    }
    List.copyOf(events).forEach(this::addQuorumOfServer);
  }

  /**
   * A reply that waited for something else, such as an election, has its request not as a cause.
   */
  private void addRequest(Step reply) {
    NodeId server = reply.peer();
    if (server != null) {
      arrivals(server, begins, reply.cause())
          .filter(step -> operation.client().equals(step.peer()) && step.cause() >= begins)
          .reduce((earlier, later) -> later)
          .ifPresent(step -> events.addAll(chain(step.event())));
    }
  }

  private boolean isActedOn(Step arrival) {
    return !sendings.of(arrival.event()).isEmpty() || (!open && arrival.event() == last);
  }

  /** Did the client act on it, or on a later reply of its round, or still wait for that round? */
  private boolean counts(Step arrival) {
    if (isActedOn(arrival)) {
      return true;
    }
    long round = round(arrival);
    boolean asked = request(arrival).isPresent();
    return round != EARLIER
        && ((open && asked && round == rounds.last())
            || rounds.tailSet(arrival.event(), false).stream()
                .flatMap(event -> recording.step(event).stream())
                .anyMatch(closing ->
                    round(closing) == round && (asked || closing.type().equals(arrival.type()))));
  }

  /** A reply that another client's request set off, as in a batch, belongs to the latest round. */
  private long round(Step reply) {
    Long round = rounds.floor(request(reply).map(Step::event).orElse(reply.event() - 1));
    return round == null ? EARLIER : round;
  }

  /** The event of the same node that a message answers: the nearest among its causes. */
  Optional<Step> request(Step reply) {
    return steps(Causes.of(recording, reply.cause()).reversed().stream())
        .filter(step -> step.node().equals(reply.node()))
        .findFirst();
  }

  /** A server that coordinates has rounds as well. */
  private void addQuorumOfServer(long event) {
    Step closing = recording.step(event).orElseThrow();
    if (closing.kind() != EventKind.MESSAGE || closing.node().equals(operation.client())) {
      return;
    }
    long round = roundAtServer(closing);
    if (round >= begins) {
      arrivals(closing.node(), round, event)
          .filter(reply -> reply.type().equals(closing.type()) && roundAtServer(reply) == round)
          .forEach(reply -> events.addAll(chain(reply.event())));
    }
  }

  /** Requests that a timer repeats belong to the round that set it. */
  private long roundAtServer(Step reply) {
    Optional<Step> sent = request(reply);
    while (sent.isPresent()
        && sent.get().kind() == EventKind.TIMER
        && sent.get().cause() >= begins) {
      sent = recording.step(sent.get().cause());
    }
    return sent.map(Step::event).orElse(EARLIER);
  }

  private SortedSet<Long> chain(long event) {
    return Causes.of(recording, event).tailSet(begins);
  }

  /** The messages that a node handled between two events. */
  private Stream<Step> arrivals(NodeId node, long after, long before) {
    return steps(LongStream.range(after + 1, before).boxed())
        .filter(step -> step.kind() == EventKind.MESSAGE && step.node().equals(node));
  }

  private Stream<Step> steps(Stream<Long> numbers) {
    return numbers.flatMap(event -> recording.step(event).stream());
  }

  /**
   * Adds how a value first came to each server, acknowledged or not: it may have been stored.
   *
   * @param carries does a message have the value?
   */
  void addDeliveries(Predicate<Step> carries, long until) {
    if (events.isEmpty()) {
      return;
    }
    Set<Long> effects = new HashSet<>(List.of(begins));
    Set<NodeId> reached = new HashSet<>(List.of(operation.client()));
    for (long event = begins + 1; event <= until; event++) {
      Step step = recording.step(event).orElseThrow();
      // The client's next operation may be caused by the end of this one.
      if (effects.contains(step.cause()) && step.kind() != EventKind.OPERATION) {
        effects.add(event);
        if (step.kind() == EventKind.MESSAGE
            && !reached.contains(step.node())
            && carries.test(step)) {
          reached.add(step.node());
          events.addAll(chain(event));
        }
      }
    }
  }

  Operation operation() {
    return operation;
  }

  /** The event in which it ended; 0 when it timed out, or is open when the story ends. */
  long ending() {
    return open ? 0 : last;
  }

  /** In order; none when the recording does not go back to its beginning. */
  List<Step> steps() {
    return steps(events.stream()).toList();
  }

  /** The replies of the round with which it ended. */
  List<Step> lastReplies() {
    if (open || replies.isEmpty() || replies.getLast().event() != last) {
      return List.of();
    }
    long round = round(replies.getLast());
    return replies.stream().filter(reply -> round(reply) == round).toList();
  }
}
