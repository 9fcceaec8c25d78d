package dev.faultline.reports.story;

import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessageTimeEditor;
import dev.faultline.history.Operation;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.Availability.Outage;
import dev.faultline.recording.Recording;
import dev.faultline.recording.StateChange;
import dev.faultline.reports.story.CausalSlice.Criterion;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.reports.story.RepeatedEventFinder.Repetition;
import dev.faultline.reports.story.Story.Bar;
import dev.faultline.reports.story.Story.Gap;
import dev.faultline.reports.story.Story.Picture;
import dev.faultline.servicelevel.OutageGroup;
import dev.faultline.servicelevel.SubjectOutage;
import dev.faultline.simulation.RunResult;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Leadership;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Explains a run in which the system stalled or was slow. It shows the last successful operation,
 * the faults, and what the servers kept repeating instead of making progress.
 */
final class StallExplainer {
  static final String LIVENESS = "liveness";
  static final String LATENCY = "latency.";
  static final String AVAILABILITY = "availability";

  private static final String STALL_REASON =
      "A system that is safe but makes no progress is of no use to its clients.";

  static final String LATENCY_REASON =
      "For a client, a response that comes too late may be as bad as none.";

  private static final int MAX_FACTS = 3;
  private static final int MAX_SLICE = 9;
  private static final int MAX_STATES = 3;
  private static final int MAX_FIELDS = 6;

  /** How many causes are shown for the first occurrence of a repeated event. */
  private static final int CAUSE_DEPTH = 4;

  private final ExplanationInput account;
  private final Recording recording;
  private final Violation violation;
  private final Optional<Operation> slowest;
  private final Gap gap;

  StallExplainer(ExplanationInput account, Violation violation) {
    this.account = account;
    this.recording = account.recording();
    this.violation = violation;
    this.slowest = violation.check().startsWith(LATENCY) ? slowest() : Optional.empty();
    this.gap = slowest.map(StallExplainer::gap).orElseGet(this::withoutSuccess);
  }

  /**
   * Returns whether a violation is about a stall: a failed liveness or latency check, or a failed
   * availability check with a total outage. It is meant for violations that cite no facts or
   * operations.
   */
  static boolean appliesTo(ExplanationInput account, Violation violation) {
    return violation.check().equals(LIVENESS)
        || violation.check().startsWith(LATENCY)
        || (violation.check().equals(AVAILABILITY) && longestOutage(account).isPresent());
  }

  /** Returns the longest total outage, unless a partial one is worse. */
  private static Optional<Outage> longestOutage(ExplanationInput account) {
    RunResult result = account.result();
    Availability availability = result.availability();
    // Without a fault no outage is recorded, even if nothing ever succeeds.
    if (availability.outages().isEmpty()
        && availability.due() > 0
        && availability.succeeded() == 0) {
      return Optional.of(new Outage(result.readings().period().from(), result.measured()));
    }
    return account
        .worstOutage()
        .filter(OutageGroup::isTotal)
        .map(worst -> new Outage(worst.from(), worst.to()));
  }

  /** Returns the slowest success, ignoring the warm-up and the recovery phase. */
  private Optional<Operation> slowest() {
    return account.result().history().stream()
        .filter(operation ->
            operation.intended() >= account.result().traffic().serviceLevels().measuredFrom())
        .filter(operation -> operation.intended() < account.result().duration())
        .filter(Operation::succeeded)
        .max(Comparator.comparingLong(operation -> operation.completed() - operation.intended()));
  }

  private static Gap gap(Operation slow) {
    String text = slow.client() + " waits for " + length(slow.intended(), slow.completed());
    return new Gap(slow.intended(), slow.completed(), text);
  }

  /** Returns the period without a success: the longest for an availability check, else the last. */
  private Gap withoutSuccess() {
    long end = violation.time();
    Optional<Outage> longest =
        violation.check().equals(AVAILABILITY) ? longestOutage(account) : Optional.empty();
    long from = longest.map(Outage::from).orElseGet(() -> stalledSince(end));
    long to = longest.map(Outage::to).orElse(end);
    return new Gap(from, to, "no success for " + length(from, to));
  }

  /**
   * Returns when the stall began: the completion of the last successful operation or, if the run
   * kept no operation history, the start of the fault phase's final total outage.
   */
  private long stalledSince(long end) {
    RunResult result = account.result();
    return result.hasHistory()
        ? lastSuccess(end).map(Operation::completed).orElse(0L)
        : account.outages().total().stream()
            .filter(outage -> outage.to() >= result.measured())
            .map(SubjectOutage::from)
            .findFirst()
            .orElse(result.measured());
  }

  private static String length(long from, long to) {
    long nanos = to - from;
    return Durations.format(nanos - nanos % 1_000_000);
  }

  private Optional<Operation> lastSuccess(long before) {
    return account.result().history().stream()
        .filter(Operation::succeeded)
        .filter(operation -> operation.completed() <= before)
        .max(Comparator.comparingLong(Operation::completed));
  }

  Story story() {
    CausalSlice slice =
        new CausalSlice(
            account,
            new Criterion(List.of(), List.of(), List.of(), stalled(), gap.from(), gap.to()),
            MAX_SLICE);
    SliceDescriber describer = new SliceDescriber(slice);
    ExplanationSentenceSelector builder = new ExplanationSentenceSelector(describer.facts()::words);
    SortedSet<Long> events = slice.events();
    if (slowest.isEmpty()) {
      lastSuccess(gap.from())
          .ifPresent(operation -> describeLastSuccess(operation, builder, events));
    }
    RepeatedEventFinder repetitions = new RepeatedEventFinder(recording, gap);
    repetitions.facts().stream()
        .limit(MAX_FACTS)
        .forEach(repetition -> describe(repetition, builder, events));
    repetitions.messages(account.clients()).stream()
        .limit(1)
        .forEach(repetition -> describe(repetition, builder, events));
    recording.facts().stream()
        .filter(fact -> fact.fact() instanceof Leadership)
        .filter(fact -> isInGap(fact.time()))
        .limit(MAX_FACTS)
        .forEach(fact -> builder.fact(fact, Priority.LEADER));
    describeLosses(builder);
    // Nodes with logs are programs, whose state the simulator cannot read.
    if (violation.check().equals(LIVENESS) && recording.logs().isEmpty()) {
      describeFinalStates(new DiagramNodeOrder(account, events).nodes(), builder);
    }
    builder.add(gap.to(), 0, ending(), Priority.CULPRIT);
    long from = gap.from() - (gap.to() - gap.from()) / 4;
    Set<NodeId> all = account.servers();
    all.addAll(account.clients());
    RelevantFaultSelector relevant = new RelevantFaultSelector(account, all, from, 0, gap.to());
    relevant.describe(builder);
    events.removeIf(event -> recording.step(event).isEmpty());
    return new Story(
        Story.Opening.OUTAGE,
        ViolationMessageTimeEditor.abbreviated(violation.message()),
        slowest.isPresent() ? LATENCY_REASON : STALL_REASON,
        "",
        describer.mergedWith(builder.selected(), relevant),
        Picture.of(account, events, relevant.faults())
            .with(
                slowest.map(operation -> new Bar(operation, true)).stream().toList(),
                List.of(gap)));
  }

  /** Returns the slowest operation, or else the first that the stall kept from succeeding. */
  private List<Operation> stalled() {
    return slowest
        .or(() ->
            account.result().history().stream()
                .filter(operation -> !operation.succeeded() && operation.completed() >= gap.from())
                .findFirst())
        .stream()
        .toList();
  }

  /** Describes the state in which some servers are stuck, preferring those that stand out. */
  private void describeFinalStates(List<NodeId> shown, ExplanationSentenceSelector builder) {
    Map<NodeId, Map<String, StateChange>> states = new TreeMap<>();
    for (StateChange change : recording.changes()) {
      if (change.field().isEmpty()) {
        states.remove(change.node());
      } else if (shown.contains(change.node()) && account.system().contains(change.node())) {
        states
            .computeIfAbsent(change.node(), node -> new LinkedHashMap<>())
            .put(change.field(), change);
      }
    }
    ContentFormatter formatter = new ContentFormatter(part -> false);
    Map<String, List<NodeId>> alike = new LinkedHashMap<>();
    states.forEach((node, fields) -> {
      String state =
          fields.values().stream()
              .limit(MAX_FIELDS)
              .map(field -> field.field() + " " + formatter.of(field.value()))
              .collect(Collectors.joining(", "));
      alike.computeIfAbsent(state, first -> new ArrayList<>()).add(node);
    });
    alike.entrySet().stream()
        .sorted(Comparator.comparingInt(each -> each.getValue().size()))
        .limit(MAX_STATES)
        .map(each ->
            "The final state of "
                + NodeListFormatter.joined(each.getValue())
                + ": "
                + each.getKey())
        .forEach(text -> builder.add(gap.to(), 0, text, Priority.CAUSE));
  }

  /** Reports message loss if most messages were lost, since that explains the stall. */
  private void describeLosses(ExplanationSentenceSelector builder) {
    long lost = recording.lost().stream().filter(message -> isInGap(message.time())).count();
    long handled =
        recording.steps().stream()
            .filter(step -> step.kind() == EventKind.MESSAGE && isInGap(step.time()))
            .count();
    if (lost > handled) {
      String words = "Of " + (lost + handled) + " messages " + lost + " reach nobody";
      builder.add(gap.from(), 0, words, Priority.SUBJECT);
    }
  }

  private boolean isInGap(long time) {
    return time >= gap.from() && time <= gap.to();
  }

  private void describe(
      Repetition repetition, ExplanationSentenceSelector builder, SortedSet<Long> events) {
    events.add(repetition.first());
    events.add(repetition.last());
    SortedSet<Long> chain = CausalChainWalker.of(recording, repetition.first());
    events.addAll(chain.reversed().stream().limit(CAUSE_DEPTH).toList());
    builder.add(
        repetition.since(),
        repetition.first(),
        List.of(repetition.node()),
        repetition.sentence(),
        Priority.SUBJECT);
  }

  private void describeLastSuccess(
      Operation operation, ExplanationSentenceSelector builder, SortedSet<Long> events) {
    long ends = recording.ending(operation.id());
    events.addAll(
        CausalChainWalker.of(recording, ends).tailSet(recording.beginning(operation.id())));
    builder.add(
        operation.completed(),
        ends,
        List.of(operation.client()),
        account.words(operation) + ": the last success",
        Priority.LEADER);
  }

  private String ending() {
    String length = length(gap.from(), gap.to());
    return slowest
        .map(slow -> slow.client() + " " + account.words(slow) + ", after " + length)
        .orElse("By now no client has got anything done for " + length);
  }
}
