package dev.faultline.reports.story;

import dev.faultline.history.Operation;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.trace.EventKind;
import dev.faultline.values.BinarySearch;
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
 * The events that contributed to the result of one operation.
 *
 * <p>An event has one cause, so the causal chain contains only the last reply of each quorum, which
 * may be the least important. The others are found by rounds: a round begins when a node sends
 * requests, and ends with the reply on which it acts. Later replies are omitted.
 */
final class OperationTrace {
  /** The round of a reply that belongs to an earlier operation, not to the traced one. */
  private static final long EARLIER = -1;

  private final Recording recording;
  private final SentMessageIndex sentMessages;
  private final Operation operation;
  private final long begins;
  private final long last;
  private final boolean open;

  /** The events that began a round of requests: the invocation, and each reply acted on. */
  private final NavigableSet<Long> rounds = new TreeSet<>();

  private final List<Step> replies = new ArrayList<>();
  private final SortedSet<Long> events = new TreeSet<>();

  /** Collects the events of one operation, up to event number {@code until}. */
  OperationTrace(
      Recording recording, SentMessageIndex sentMessages, Operation operation, long until) {
    this.recording = recording;
    this.sentMessages = sentMessages;
    this.operation = operation;
    this.begins = recording.beginning(operation.id());
    long ends = recording.ending(operation.id());
    this.open = ends == 0 || ends > until;
    this.last = open ? lastUpTo(until) : ends;
    if (recording.step(begins).isPresent()) {
      gather();
    }
  }

  /** Returns the last event before an open operation was given up, but at most {@code until}. */
  private long lastUpTo(long until) {
    return BinarySearch.since(operation.completed(), recording.steps(), Step::time).stream()
        .findFirst()
        .map(step -> Math.min(until, step.event() - 1))
        .orElse(until);
  }

  private void gather() {
    rounds.add(begins);
    List<Step> arrivals = arrivals(operation.client(), begins, last + 1).toList();
    arrivals.stream().filter(this::isActedOn).map(Step::event).forEach(rounds::add);
    arrivals.stream().filter(this::isRelevant).forEach(replies::add);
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
   * Adds the client request that a reply answers, with the request's causal chain. If the reply had
   * to wait, for example for an election, the request is not among the reply's own causes.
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
    return !sentMessages.of(arrival.event()).isEmpty() || (!open && arrival.event() == last);
  }

  /** Returns whether the client acted on this reply's round of requests, or still waits for it. */
  private boolean isRelevant(Step arrival) {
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

  /**
   * Returns the event that began the round of requests to which a reply belongs. A reply that
   * another client's request triggered, as in a batch, is assigned to the latest round.
   */
  private long round(Step reply) {
    Long round = rounds.floor(request(reply).map(Step::event).orElse(reply.event() - 1));
    return round == null ? EARLIER : round;
  }

  /** Returns the event that sent a reply's request: its nearest cause on the receiving node. */
  private Optional<Step> request(Step reply) {
    return steps(CausalChainWalker.of(recording, reply.cause()).reversed().stream())
        .filter(step -> step.node().equals(reply.node()))
        .findFirst();
  }

  /** If a server completed a quorum in this event, adds the quorum's other replies and causes. */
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

  /**
   * Returns the event in which a server began the round of requests that a reply answers. Requests
   * that a timer retries belong to the round that set the timer.
   */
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
    return CausalChainWalker.of(recording, event).tailSet(begins);
  }

  /** Returns the messages that a node handled between two events. */
  private Stream<Step> arrivals(NodeId node, long after, long before) {
    return steps(LongStream.range(after + 1, before).boxed())
        .filter(step -> step.kind() == EventKind.MESSAGE && step.node().equals(node));
  }

  private Stream<Step> steps(Stream<Long> numbers) {
    return numbers.flatMap(event -> recording.step(event).stream());
  }

  /** Adds the first delivery of a written value to each server, even if it was not acked. */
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

  /** Returns the final event; 0 if the operation timed out or is still open at the violation. */
  long ending() {
    return open ? 0 : last;
  }

  /** Returns the events in order; empty if the operation began before the recording. */
  List<Step> steps() {
    return steps(events.stream()).toList();
  }

  /** Returns the events in which servers gave the answers that ended the operation. */
  List<Long> answers() {
    return lastReplies().stream().map(Step::cause).toList();
  }

  /** Returns the replies to the operation's final round of requests. */
  List<Step> lastReplies() {
    if (open || replies.isEmpty() || replies.getLast().event() != last) {
      return List.of();
    }
    long round = round(replies.getLast());
    return replies.stream().filter(reply -> round(reply) == round).toList();
  }
}
