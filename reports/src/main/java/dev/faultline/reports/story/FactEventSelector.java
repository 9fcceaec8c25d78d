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
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Selects the events that show a fact, an event or a lost message. It knows no protocol. */
final class FactEventSelector {
  /** A chain of causes is followed through at most so many events. */
  private static final int MAX_CAUSES = 10;

  /** It goes on while its events repeat, as those of a transfer in chunks do, to count them. */
  private static final int MAX_REPEATED_CAUSES = 2_000;

  /** Only this many events are searched for a round's replies. */
  private static final int MAX_SEARCHED = 50_000;

  /** The deliveries of a broadcast are looked for among so many events. */
  private static final int MAX_ROUND_EVENTS = 2_000;

  /** So many lost messages are searched for one of a subject or an operation. */
  private static final int MAX_LOSSES = 100;

  /** A message belongs to an operation that began at most so many events up its chain of causes. */
  private static final int MAX_HOPS = 3;

  private final RunIndex run;
  private final OperationEventSelector ofOperations;
  private final Recording recording;
  private final Set<NodeId> clients;
  private final SentMessageIndex sent;
  private final SubjectIndex subjects;
  private final RecordedOperations operations;

  FactEventSelector(RunIndex run) {
    this.run = run;
    this.ofOperations = new OperationEventSelector(run);
    this.recording = run.account().recording();
    this.clients = run.account().clients();
    this.sent = run.sent();
    this.subjects = run.subjects();
    this.operations = run.operations();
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
    request.flatMap(this::operationOf).ifPresent(operation -> ofOperations.add(episode, operation));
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
            () -> ofOperations.add(episode, operation.orElseThrow()));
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
    for (Step step : run.steps(candidacy.event() + 1, candidacy.event() + MAX_ROUND_EVENTS)) {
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
    for (Step step :
        run.steps(first + 1, Math.min(chain.getFirst().event(), first + MAX_SEARCHED))) {
      if (caused.contains(step.cause())
          && (step.kind() == EventKind.SYNC
              || (step.kind() == EventKind.MESSAGE && types.contains(step.type())))) {
        caused.add(step.event());
      }
    }
    episode.events.addAll(caused);
  }
}
