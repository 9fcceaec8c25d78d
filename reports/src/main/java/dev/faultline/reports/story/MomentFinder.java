package dev.faultline.reports.story;

import dev.faultline.fault.FaultRule;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.metrics.FaultImpactAnalysis;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Happening.Told;
import dev.faultline.recording.Recording;
import dev.faultline.servicelevel.LatencyObjective;
import dev.faultline.simulation.RunResult;
import dev.faultline.stateview.StateDrawing.KeyFact;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.Level;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds the key moments of a run, and tells the story of any operation, fault or event. */
public final class MomentFinder {
  private static final int MAX_FAULTS = 4;
  private static final int MAX_KEY_FACTS = 4;

  /** So many of the operations before a fault are searched for one that it interrupted. */
  private static final int MAX_INTERRUPTED = 30;

  /** The slowest operation is a key moment if it took this many times as long as a typical one. */
  private static final int SLOW_FACTOR = 2;

  private final ExplanationInput account;
  private final Recording recording;
  private final RunIndex run;
  private final RecordedOperations operations;
  private final OperationEventSelector ofOperations;
  private final FactEventSelector ofFacts;
  private final KeyFacts facts;

  public MomentFinder(ExplanationInput account, DrawnState state) {
    this.account = account;
    this.recording = account.recording();
    this.run = new RunIndex(account, state);
    this.operations = run.operations();
    this.ofOperations = new OperationEventSelector(run);
    this.ofFacts = new FactEventSelector(run);
    this.facts = new KeyFacts(recording, state.drawing().keyFacts(), run.subjects());
  }

  /** Returns a few moments that do not repeat each other, the most telling first. */
  public List<Moment> keyMoments() {
    List<Moment> moments = new ArrayList<>();
    keyFaults().forEach(fault -> moments.add(ofFault(fault)));
    int most = moments.size() + MAX_KEY_FACTS;
    // The longest stories show the most, and may include the facts of shorter ones.
    Map<Moment, Reported> candidates = new LinkedHashMap<>();
    facts
        .firstOfEachKind(account.result().duration())
        .forEach(each -> candidates.put(ofFact(each.kind(), each.fact()), each.fact()));
    for (Moment moment :
        candidates.keySet().stream()
            .sorted(
                Comparator.comparingInt((Moment each) -> each.story().steps().size())
                    .thenComparingLong(Moment::time)
                    .reversed())
            .toList()) {
      Reported fact = Objects.requireNonNull(candidates.get(moment));
      // A node that merely starts as the leader has no story.
      boolean isAppointed =
          fact.fact() instanceof Leadership && moment.story().picture().nodes().size() == 1;
      if (moments.size() < most
          && !isAppointed
          && moments.stream().noneMatch(each -> replaces(each, moment, fact))) {
        moments.add(moment);
      }
    }
    if (!account.hasOpaqueTraffic()) {
      addOperations(moments);
    }
    return moments;
  }

  /** Of many faults, returns the first of each rule. */
  private List<FaultSpan> keyFaults() {
    List<FaultSpan> all = account.faults().stream().filter(FaultSpan::hasActed).toList();
    Set<String> rules = new HashSet<>();
    return all.size() <= MAX_FAULTS
        ? all
        : all.stream()
            .filter(fault -> rules.add(FaultRule.idOf(fault.id())))
            .limit(MAX_FAULTS)
            .toList();
  }

  /** A reaction to a fault is listed too, so that its kind is seen without opening the fault. */
  private static boolean replaces(Moment listed, Moment candidate, Reported fact) {
    return (listed.fault().isEmpty() || !candidate.subjects().isEmpty()) && shows(listed, fact);
  }

  private static boolean shows(Moment moment, Reported fact) {
    return moment.story().steps().stream()
        .anyMatch(step ->
            step.events().isEmpty()
                ? step.time() == fact.time()
                : step.events().contains(fact.event()));
  }

  private void addOperations(List<Moment> moments) {
    List<Operation> byLength =
        operations
            .measured()
            .filter(Operation::succeeded)
            .sorted(Comparator.comparingLong(RecordedOperations::length))
            .toList();
    // Of a run that kept only its last events, these are no sample of the whole.
    String among =
        recording.forgotten() > 0
            ? " of those kept"
            : account.result().readings().period().from() > 0 ? " after the warm-up" : "";
    if (!byLength.isEmpty()) {
      Operation typical = byLength.get(byLength.size() / 2);
      Operation slowest = byLength.getLast();
      if (moments.stream()
          .allMatch(each -> each.fault().isPresent() || each.subjects().isEmpty())) {
        addOperation(moments, "typical operation" + among, typical);
      }
      if (RecordedOperations.length(slowest) > SLOW_FACTOR * RecordedOperations.length(typical)) {
        addOperation(moments, "slowest success" + among, slowest);
      }
    }
    operations
        .measured()
        .filter(RecordedOperations::isLost)
        .filter(each -> each.completed() < account.result().duration())
        .findFirst()
        .ifPresent(first -> addOperation(moments, "first loss" + among, first));
  }

  private void addOperation(List<Moment> moments, String kind, Operation operation) {
    long begins = recording.beginning(operation.id());
    if (moments.stream().noneMatch(each -> each.story().picture().events().contains(begins))) {
      moments.add(ofOperation(kind, operation));
    }
  }

  /** Returns the operations whose beginning was kept. */
  public List<Operation> operations() {
    return operations.all();
  }

  public Moment ofOperation(Operation operation) {
    return ofOperation("operation", operation);
  }

  private Moment ofOperation(String kind, Operation operation) {
    Episode episode = new Episode();
    ofOperations.add(episode, operation);
    String title =
        operation.client()
            + ", "
            + account.request(operation)
            + switch (operation.outcome()) {
              case Outcome.Ok<?> ok -> ": ";
              case Outcome.Failed<?> failed -> ": failed after ";
              case Outcome.Unknown<?> unknown -> ": given up after ";
            }
            + NumberFormats.duration(RecordedOperations.length(operation));
    return moment(kind, operation.intended(), "--operation " + operation.id(), episode, title);
  }

  /** Returns the story of a kept event, which is that of its key fact if it has one. */
  public Moment ofEvent(Step step) {
    long begins = step.kind() == EventKind.FAULT_END ? step.cause() : step.event();
    Optional<FaultSpan> fault =
        account.faults().stream()
            .filter(each -> step.isFault() && FaultStartEventFinder.of(recording, each) == begins)
            .findFirst();
    if (fault.isPresent()) {
      return ofFault(fault.get());
    }
    Optional<KeyFact> key = facts.in(step.event());
    if (key.isPresent()) {
      return ofFact(key.get().kind(), key.get().fact());
    }
    Episode episode = new Episode();
    recording
        .after(step.event())
        .forEach(each -> {
          if (each instanceof Told(Reported fact)
              && !(fact.fact() instanceof Level)
              && episode.keyFacts.isEmpty()) {
            ofFacts.addFact(episode, fact);
          }
        });
    ofFacts.addEvent(episode, step.event());
    episode.required.add(step.event());
    String title = (step.isFault() ? "" : step.node() + " ") + NodeEventDescriber.of(step);
    String option = "--event " + step.event();
    if (!step.isFault()) {
      return moment("event", step.time(), option, episode, title);
    }
    // A fault that never acted has no span, from which a story would take its step.
    Story story = new EpisodeDescriber(run, episode).story(title);
    Story.Step own = new Story.Step(step.time(), List.of(), title, false);
    return new Moment(
        "event",
        step.time(),
        option,
        Optional.empty(),
        List.of(),
        story.with(List.of(own), story.picture()));
  }

  private Moment ofFact(String kind, Reported fact) {
    Episode episode = new Episode();
    ofFacts.addFact(episode, fact);
    String words = new ContentFormatter(any -> false).fact(fact.fact());
    return moment(kind, fact.time(), "--event " + fact.event(), episode, fact.node() + " " + words);
  }

  /** Shows how the system reacted to a fault and to its end, and an operation that it held up. */
  public Moment ofFault(FaultSpan fault) {
    String option = "--fault " + (account.faults().indexOf(fault) + 1);
    if (!fault.hasActed()) {
      String why =
          account.result().computeIdleFaults().stream()
              .filter(idle -> idle.includes(fault))
              .map(idle -> ": " + idle.why())
              .findFirst()
              .orElse("");
      Story.Step step = new Story.Step(fault.from(), List.of(), "It never acted" + why, false);
      Story.Picture none = Story.Picture.of(new TreeSet<>(), List.of(), List.of());
      return new Moment(
          "fault",
          fault.from(),
          option,
          Optional.of(fault),
          List.of(),
          new Story(Story.Opening.MOMENT, fault.title(), "", "", List.of(step), none));
    }
    Episode episode = new Episode();
    episode.fault = fault;
    List<Reported> reactions = facts.reactionsTo(fault, account.faults());
    List<Reported> candidacies = facts.candidaciesAfter(fault, account.faults());
    Optional<Operation> interrupted =
        account.hasOpaqueTraffic() ? Optional.empty() : interruptedBy(fault);
    interrupted.ifPresent(operation -> ofOperations.add(episode, operation));
    // An election is a story by itself.
    if (interrupted.isEmpty()
        && candidacies.isEmpty()
        && !account.hasOpaqueTraffic()
        && !ofFacts.addFirstLoss(episode, fault.from(), fault.spent())) {
      operationDuring(fault).ifPresent(operation -> ofOperations.add(episode, operation));
    }
    candidacies.stream().limit(1).forEach(first -> ofFacts.addCandidacy(episode, first));
    candidacies.forEach(each -> episode.events.add(each.event()));
    reactions.forEach(fact -> ofFacts.addFact(episode, fact));
    if (fault.takesNodesDown() && !episode.events.isEmpty()) {
      long last = recording.timeOf(episode.events.last());
      recording.starts().stream()
          .filter(start ->
              fault.nodes().contains(start.node())
                  && start.time() > fault.from()
                  && start.time() <= Math.min(last, fault.to()))
          .forEach(start -> episode.events.add(start.event()));
    }
    return moment("fault", fault.from(), option, episode, fault.title());
  }

  /** Returns a recent operation whose subject, such as a transaction, the fault kept unfinished. */
  private Optional<Operation> interruptedBy(FaultSpan fault) {
    long begins = FaultStartEventFinder.of(recording, fault);
    long half = fault.from() + Math.max(1, (fault.spent() - fault.from()) / 2);
    return operations.all().reversed().stream()
        .filter(each -> begins > 0 && recording.beginning(each.id()) < begins)
        .limit(MAX_INTERRUPTED)
        .filter(each -> ofOperations.interruptedUntil(each, begins) >= half)
        .reduce((later, earlier) -> earlier);
  }

  /**
   * Returns the first operation during a fault that was slow or lost, if the fault had such
   * effects. Otherwise it returns the first that went well, which shows how the system tolerates
   * the fault.
   */
  private Optional<Operation> operationDuring(FaultSpan fault) {
    RunResult result = account.result();
    LatencyObjective objective = result.traffic().serviceLevels().objective();
    Predicate<Operation> isBad =
        each ->
            RecordedOperations.isLost(each)
                || objective.isMissedBy(RecordedOperations.length(each));
    List<Operation> during =
        operations.all().stream()
            .filter(each -> each.completed() > fault.from() && each.invoked() <= fault.spent())
            .toList();
    return during.stream()
        .filter(isBad)
        .findFirst()
        .filter(any -> FaultImpactAnalysis.affectedClients(fault, result.ending()))
        .or(() ->
            during.stream()
                .filter(each -> each.invoked() > fault.from() && !isBad.test(each))
                .findFirst());
  }

  private Moment moment(String kind, long time, String option, Episode episode, String title) {
    Story story = new EpisodeDescriber(run, episode).story(title);
    return new Moment(
        kind,
        time,
        option,
        Optional.ofNullable(episode.fault),
        List.copyOf(episode.subjects),
        story);
  }
}
