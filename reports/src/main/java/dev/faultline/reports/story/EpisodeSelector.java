package dev.faultline.reports.story;

import dev.faultline.history.Operation;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.trace.Detection;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Selects the events that show an operation, a fact or a fault. It knows no protocol. */
final class EpisodeSelector {
  /** A chain of causes is followed through at most so many events. */
  private static final int MAX_CAUSES = 10;

  /** It goes on while its events repeat, as those of a transfer in chunks do, to count them. */
  private static final int MAX_REPEATED_CAUSES = 2_000;

  /** Only this many events are searched for an operation's requests, or for a round's replies. */
  private static final int MAX_SEARCHED = 50_000;

  /** The deliveries of a broadcast are looked for among so many events. */
  private static final int MAX_ROUND_EVENTS = 2_000;

  /** So many lost messages are searched for one of a subject or an operation. */
  private static final int MAX_LOSSES = 100;

  /** A message belongs to an operation that began at most so many events up its chain of causes. */
  private static final int MAX_HOPS = 3;

  private final Recording recording;
  private final Set<NodeId> clients;
  private final SentMessageIndex sent;
  private final SubjectIndex subjects;
  private final RecordedOperations operations;

  EpisodeSelector(RunIndex run) {
    this.recording = run.account().recording();
    this.clients = run.account().clients();
    this.sent = run.sent();
    this.subjects = run.subjects();
    this.operations = run.operations();
  }

  /** Adds an operation's requests and replies, and what else happened to their subjects. */
  void addOperation(Episode episode, Operation operation) {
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
      for (Step step : steps(request + 1, Math.min(ends, request + MAX_SEARCHED))) {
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
    for (Step step : steps(requests.first() + 1, Math.min(ends, requests.first() + MAX_SEARCHED))) {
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
    for (Step step : steps(begins + 1, Math.min(ends, begins + MAX_SEARCHED))) {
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

  private List<Step> steps(long first, long last) {
    long dropped = recording.events() - recording.steps().size();
    int from = Math.clamp(first - dropped - 1, 0, recording.steps().size());
    return recording
        .steps()
        .subList(from, Math.clamp(last - dropped, from, recording.steps().size()));
  }

  /** Adds a fact with the operation that it belongs to, or else with its causes. */
  void addFact(Episode episode, Reported fact) {
    episode.keyFacts.add(fact);
    Optional<Object> subject = subjects.of(fact);
    if (subject.isEmpty()) {
      List<Step> chain =
          addCauses(episode, fact.event(), fact.fact() instanceof Detection || isTimeout(fact));
      if (fact.fact() instanceof Leadership) {
        addRounds(episode, chain);
      }
      return;
    }
    addSubject(episode, subject.get(), fact.event());
  }

  /** Returns whether a fact was reported by a timer that a message had set. */
  private boolean isTimeout(Reported fact) {
    return !(fact.fact() instanceof Leadership)
        && recording
            .step(fact.event())
            .filter(step -> step.kind() == EventKind.TIMER)
            .flatMap(timer -> recording.step(timer.cause()))
            .filter(cause -> cause.kind() == EventKind.MESSAGE)
            .isPresent();
  }

  private void addSubject(Episode episode, Object subject, long event) {
    episode.subjects.add(subject);
    Optional<Step> request = subjects.requestOf(subject, event);
    request.flatMap(this::operationOf).ifPresent(operation -> addOperation(episode, operation));
    long from = request.map(Step::event).orElseGet(() -> subjects.changesOf(subject).first());
    episode.events.addAll(subjects.events(subject, from, event));
  }

  /**
   * Adds the subject or the operation of the first message between servers that was lost in a
   * period and has one. Returns whether there is such a message.
   */
  boolean addFirstLoss(Episode episode, long from, long to) {
    List<Lost> losses =
        BinarySearch.since(from, recording.lost(), Lost::time).stream()
            .takeWhile(each -> each.time() <= to)
            .limit(MAX_LOSSES)
            .filter(each -> !clients.contains(each.from()) && !clients.contains(each.to()))
            .toList();
    for (Sending sending : losses.stream().flatMap(loss -> sent.sending(loss).stream()).toList()) {
      Optional<Object> subject = subjects.in(sending.content());
      Optional<Operation> operation =
          CausalChainWalker.of(recording, sending.event()).reversed().stream()
              .limit(MAX_HOPS)
              .flatMap(event -> operations.begunIn(event).stream())
              .findFirst();
      if (subject.isPresent() || operation.isPresent()) {
        subject.ifPresentOrElse(
            each -> addSubject(episode, each, sending.event()),
            () -> addOperation(episode, operation.orElseThrow()));
        episode.events.add(sending.event());
        return true;
      }
    }
    return false;
  }

  /** Returns the operation that a client had begun last when it sent a request. */
  private Optional<Operation> operationOf(Step request) {
    return CausalChainWalker.of(recording, request.event()).reversed().stream()
        .flatMap(event -> operations.begunIn(event).stream())
        .filter(operation -> operation.client().equals(request.peer()))
        .findFirst();
  }

  /** Adds an event with its causes, and the rest of the rounds of messages among them. */
  void addEvent(Episode episode, long event) {
    addRounds(episode, addCauses(episode, event, /* followsTimeout= */ false));
  }

  /**
   * Adds and returns an event with its causes back to the last timer, the latest first.
   *
   * @param followsTimeout whether to go back one timer further, to the request that failed
   */
  private List<Step> addCauses(Episode episode, long event, boolean followsTimeout) {
    List<Step> chain = new ArrayList<>();
    int timers = followsTimeout ? 1 : 0;
    Optional<Step> step = recording.step(event);
    Set<List<?>> seen = new HashSet<>();
    while (step.isPresent()
        && chain.size()
            < (seen.add(List.of(step.get().node(), step.get().type()))
                ? MAX_CAUSES
                : MAX_REPEATED_CAUSES)) {
      chain.add(step.get());
      EventKind kind = step.get().kind();
      boolean goesOn =
          kind == EventKind.MESSAGE
              || kind == EventKind.SYNC
              || (kind == EventKind.TIMER && timers-- > 0);
      step = goesOn ? recording.step(step.get().cause()) : Optional.empty();
    }
    episode.hasMoreRepetitions |= chain.size() == MAX_REPEATED_CAUSES;
    chain.forEach(each -> episode.events.add(each.event()));
    return chain;
  }

  /** Adds an election that may have failed: its candidate's requests, and their deliveries. */
  void addCandidacy(Episode episode, Reported candidacy) {
    episode.keyFacts.add(candidacy);
    Set<Long> ofCandidate = new HashSet<>(List.of(candidacy.event()));
    Set<Long> ofVoters = new HashSet<>();
    for (Step step : steps(candidacy.event() + 1, candidacy.event() + MAX_ROUND_EVENTS)) {
      boolean isSync = step.kind() == EventKind.SYNC;
      if (ofCandidate.contains(step.cause()) && step.kind() != EventKind.TIMER) {
        (isSync ? ofCandidate : ofVoters).add(step.event());
      } else if (isSync && ofVoters.contains(step.cause())) {
        ofVoters.add(step.event());
      }
    }
    episode.events.addAll(ofCandidate);
    episode.events.addAll(ofVoters);
  }

  /** Adds the other deliveries of a chain's broadcasts, and the replies up to its last event. */
  private void addRounds(Episode episode, List<Step> chain) {
    if (chain.isEmpty()) {
      return;
    }
    Set<String> types =
        chain.stream()
            .filter(step -> step.kind() == EventKind.MESSAGE)
            .map(Step::type)
            .collect(Collectors.toSet());
    long first = chain.getLast().event();
    Set<Long> caused = new HashSet<>(List.of(first));
    for (Step step : steps(first + 1, Math.min(chain.getFirst().event(), first + MAX_SEARCHED))) {
      if (caused.contains(step.cause())
          && (step.kind() == EventKind.SYNC
              || (step.kind() == EventKind.MESSAGE && types.contains(step.type())))) {
        caused.add(step.event());
      }
    }
    episode.events.addAll(caused);
  }
}
