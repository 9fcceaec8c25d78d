package dev.faultline.reports.story;

import dev.faultline.history.Operation;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.trace.EventKind;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Selects the events that show an operation. It knows no protocol. */
final class OperationEventSelector {
  /** Only this many events are searched for an operation's requests. */
  private static final int MAX_SEARCHED = 50_000;

  private final RunIndex run;
  private final Recording recording;
  private final Set<NodeId> clients;
  private final SentMessageIndex sent;
  private final SubjectIndex subjects;
  private final RecordedOperations operations;

  OperationEventSelector(RunIndex run) {
    this.run = run;
    this.recording = run.account().recording();
    this.clients = run.account().clients();
    this.sent = run.sent();
    this.subjects = run.subjects();
    this.operations = run.operations();
  }

  /** Adds an operation's requests and replies, and what else happened to their subjects. */
  void add(Episode episode, Operation operation) {
    long begins = recording.beginning(operation.id());
    if (recording.step(begins).isEmpty() || episode.operations.contains(operation)) {
      return;
    }
    episode.operations.add(operation);
    long ends = lastEventOf(operation);
    List<Step> trace = traceOf(operation, begins);
    NavigableSet<Long> requests = requests(operation, begins, ends, trace);
    episode.events.addAll(requests);
    List<Object> own = subjectsOf(requests);
    episode.subjects.addAll(own);
    own.forEach(subject -> episode.events.addAll(subjects.events(subject, begins, ends)));
    for (Step step : trace) {
      if (step.node().equals(operation.client())) {
        episode.events.addAll(
            step.kind() == EventKind.MESSAGE
                ? List.of(step.cause(), step.event())
                : List.of(step.event()));
      }
    }
    episode.required.addAll(List.of(begins, requests.last(), recording.ending(operation.id())));
    // The causes of a reply include the events of other operations, which shared a batch or a lock.
    if (own.isEmpty() && !addReplication(episode, operation, requests, ends)) {
      long since = isCausedBy(requests, trace) ? begins : requests.last();
      trace.stream()
          .filter(step -> step.event() >= since && !isOtherRequest(step, operation))
          .forEach(step -> episode.events.add(step.event()));
      addForwarded(episode, requests.last(), ends);
    }
  }

  /** A client with several open operations also gets the replies to the others. */
  private List<Step> traceOf(Operation operation, long begins) {
    List<Step> trace =
        withoutSharedTimers(
            new OperationTrace(recording, sent, operation, recording.events()).steps(), begins);
    long ending = recording.ending(operation.id());
    if (trace.stream()
        .noneMatch(step ->
            step.event() != ending && step.event() != begins && operations.endsIn(step.event()))) {
      return trace;
    }
    Set<Long> causes = CausalChainWalker.of(recording, ending);
    return trace.stream()
        .filter(step -> step.event() == begins || causes.contains(step.event()))
        .toList();
  }

  /**
   * A server may have one timer for the deadlines of all its requests. The causes of its expiry
   * then include its earlier expiries, and the requests of other operations.
   */
  private List<Step> withoutSharedTimers(List<Step> trace, long begins) {
    Set<Long> others = new HashSet<>();
    Set<Long> senders = new HashSet<>();
    Set<Long> rearming = new HashSet<>();
    for (Step step : trace) {
      if (step.kind() == EventKind.OPERATION
          ? step.event() != begins
          : step.kind() == EventKind.MESSAGE && others.contains(step.cause())) {
        others.add(step.event());
      } else if (step.kind() == EventKind.MESSAGE) {
        senders.add(step.cause());
      } else if (!clients.contains(step.node())
          && recording
              .step(step.cause())
              .filter(cause -> cause.kind() == EventKind.TIMER && cause.type().equals(step.type()))
              .isPresent()) {
        rearming.add(step.cause());
      }
    }
    rearming.removeAll(senders);
    return trace.stream()
        .filter(step -> !others.contains(step.event()) && !rearming.contains(step.event()))
        .toList();
  }

  /** Adds where a proxy sent a request, which need not be a cause if it then waited in a queue. */
  private void addForwarded(Episode episode, long request, long ends) {
    if (sent.of(request).size() == 1) {
      for (Step step : run.steps(request + 1, Math.min(ends, request + MAX_SEARCHED))) {
        if (step.cause() == request && step.kind() == EventKind.MESSAGE) {
          episode.events.add(step.event());
          episode.required.add(step.event());
        }
      }
    }
  }

  /** Returns whether an operation's requests caused all of its trace. */
  private static boolean isCausedBy(NavigableSet<Long> requests, List<Step> trace) {
    Set<Long> caused = new HashSet<>(requests);
    return trace.stream()
        .allMatch(step ->
            caused.contains(step.event())
                || (caused.contains(step.cause()) && caused.add(step.event())));
  }

  /**
   * Adds the messages in which servers passed an operation on, with their replies, and returns
   * whether there are any.
   */
  private boolean addReplication(
      Episode episode, Operation operation, NavigableSet<Long> requests, long ends) {
    Map<Long, NodeId> senders = new HashMap<>();
    Set<NodeId> reached = new HashSet<>();
    for (Step step :
        run.steps(requests.first() + 1, Math.min(ends, requests.first() + MAX_SEARCHED))) {
      NodeId sender = senders.get(step.cause());
      if (step.kind() == EventKind.SYNC && sender != null) {
        senders.put(step.event(), sender);
        episode.events.add(step.event());
      } else if (step.kind() == EventKind.MESSAGE && step.node().equals(sender)) {
        episode.events.add(step.event());
      } else if (step.kind() == EventKind.MESSAGE
          && !requests.contains(step.event())
          && step.peer() != null
          && operations.isIn(step.content(), operation)
          && reached.add(step.node())) {
        senders.put(step.event(), step.peer());
        episode.events.addAll(List.of(step.cause(), step.event()));
      }
    }
    episode.followsValue |= reached.size() > 1;
    return reached.size() > 1;
  }

  /**
   * Returns until when an operation's subjects changed, if they had begun to before an event; else
   * 0.
   */
  long interruptedUntil(Operation operation, long event) {
    long begins = recording.beginning(operation.id());
    long ends = lastEventOf(operation);
    return subjectsOf(requests(operation, begins, Math.min(ends, event), List.of())).stream()
        .map(subject -> subjects.changes(subject, begins, ends))
        .filter(changes -> !changes.isEmpty())
        .mapToLong(changes -> recording.timeOf(changes.last()))
        .max()
        .orElse(0);
  }

  /** Of many attempts, a story has the first and the last. */
  private List<Object> subjectsOf(NavigableSet<Long> requests) {
    List<Object> all =
        requests.stream()
            .flatMap(event -> subjects.at(event).stream().limit(1))
            .distinct()
            .toList();
    return all.size() <= 2 ? all : List.of(all.getFirst(), all.getLast());
  }

  private long lastEventOf(Operation operation) {
    List<Step> later = BinarySearch.since(operation.completed() + 1, recording.steps(), Step::time);
    long ends = recording.ending(operation.id());
    return ends > 0 ? ends : recording.events() - later.size();
  }

  /**
   * Returns the events in which a client sent an operation's requests, and those that got them.
   *
   * @param trace has the replies that a timer shared by several requests caused
   */
  private NavigableSet<Long> requests(
      Operation operation, long begins, long ends, List<Step> trace) {
    Set<Long> traced = trace.stream().map(Step::event).collect(Collectors.toSet());
    NavigableSet<Long> found = new TreeSet<>(List.of(begins));
    Set<Long> ofClient = new HashSet<>(found);
    for (Step step : run.steps(begins + 1, Math.min(ends, begins + MAX_SEARCHED))) {
      if (!step.node().equals(operation.client())) {
        if (step.kind() == EventKind.MESSAGE
            && ofClient.contains(step.cause())
            && !isOtherRequest(step, operation)) {
          found.add(step.event());
        }
      } else if (step.kind() != EventKind.OPERATION
          && step.event() < ends
          && (traced.contains(step.event()) || isEffectOf(step, ofClient, found))) {
        ofClient.add(step.event());
        if (!sent.of(step.event()).isEmpty()) {
          found.add(step.event());
        }
      }
    }
    return found;
  }

  /** A client may send the requests of several operations at once, as after it reconnects. */
  private boolean isOtherRequest(Step step, Operation operation) {
    return operation.client().equals(step.peer())
        && operations.isOfOtherWrite(step.content(), operation);
  }

  /** A client reacts to its own timers, and to replies, which may have waited for a sync. */
  private boolean isEffectOf(Step step, Set<Long> ofClient, NavigableSet<Long> requests) {
    return ofClient.contains(step.cause())
        || (step.kind() == EventKind.MESSAGE
            && CausalChainWalker.of(recording, step.cause()).tailSet(requests.first()).stream()
                .anyMatch(requests::contains));
  }
}
