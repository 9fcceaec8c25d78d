package dev.faultline.reports.story;

import dev.faultline.check.Anomaly;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.Model;
import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessageTimeEditor;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.CausalSlice.Criterion;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.reports.story.Story.Bar;
import dev.faultline.reports.story.Story.Picture;
import dev.faultline.service.DescribedService;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.TraceEntry.Reported;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Explains an inconsistent history. It shows the conflicting operations, the writes whose values
 * they read, the leaders at the time, and the {@link CausalSlice} of the answers.
 */
public final class HistoryAnomalyExplainer {
  private static final String REASON =
      "Clients rely on the system to behave as one copy that does one thing at a time."
          + " No order of these operations explains what they saw.";

  /** The most operations on the same key that are drawn beside the conflicting ones. */
  private static final int MAX_OTHERS = 8;

  /** The most other writes to the same key whose values are followed. */
  private static final int MAX_OTHER_WRITES = 2;

  /** The most sentences for operations, leaders and faults, which leaves room for the slice. */
  private static final int MAX_OWN_STEPS = 10;

  private final ExplanationInput account;
  private final Recording recording;
  private final Violation violation;
  private final Optional<HistoryReport> report;
  private final List<Operation> culprits;

  /** The conflicting operations and the writes that they read, in invocation order. */
  private final List<Operation> included;

  /** The time range that is explained, in virtual nanoseconds. */
  private final long from;

  private final long to;

  public HistoryAnomalyExplainer(ExplanationInput account, Violation violation) {
    this.account = account;
    this.recording = account.recording();
    this.violation = violation;
    this.culprits = violation.anomaly().map(Anomaly::operations).orElse(violation.operations());
    this.report = violation.anomaly().flatMap(Anomaly::report);
    // A finding already has the writes that matter.
    Stream<Operation> sources =
        report.isPresent()
            ? Stream.empty()
            : culprits.stream().flatMap(each -> source(each).stream());
    this.included =
        Stream.concat(culprits.stream(), sources)
            .distinct()
            .sorted(Comparator.comparingLong(Operation::invoked).thenComparingLong(Operation::id))
            .toList();
    this.from = included.getFirst().invoked();
    this.to = culprits.stream().mapToLong(HistoryAnomalyExplainer::lastKnown).max().orElseThrow();
  }

  /**
   * Returns when an operation completed, or when it was invoked if its outcome is unknown. Its
   * timeout is not used, because that may come long after the relevant events.
   */
  private static long lastKnown(Operation operation) {
    return operation.outcome() instanceof Outcome.Unknown
        ? operation.invoked()
        : operation.completed();
  }

  public List<Operation> included() {
    return included;
  }

  public boolean isCulprit(Operation operation) {
    return culprits.contains(operation);
  }

  public long from() {
    return from;
  }

  public long to() {
    return to;
  }

  Story story() {
    SortedSet<String> values = new TreeSet<>();
    included.forEach(operation -> values.addAll(ClientValueFinder.of(operation)));
    SentMessageIndex sentMessages = new SentMessageIndex(recording, from, to);
    List<OperationTrace> traces = traces(sentMessages);
    List<Reported> leaders = leaders();
    SortedSet<Long> events = new TreeSet<>();
    traces.forEach(trace -> trace.steps().forEach(step -> events.add(step.event())));
    leaders.forEach(fact -> events.add(fact.event()));
    List<Long> answers =
        traces.stream()
            .filter(trace -> isDeciding(trace.operation()))
            .flatMap(trace -> trace.answers().stream())
            .toList();
    long since =
        culprits.stream().filter(this::isDeciding).mapToLong(Operation::invoked).min().orElse(from);
    CausalSlice slice =
        new CausalSlice(
            account,
            new Criterion(answers, List.copyOf(events), List.of(), tracked(), since, to),
            CausalSlice.MAX_SENTENCES);
    events.addAll(slice.events());
    RelevantFaultSelector relevant = slice.faults(events, from, 0);
    SliceDescriber describer = new SliceDescriber(slice);
    ExplanationSentenceSelector builder = new ExplanationSentenceSelector(describer.facts()::words);
    new OperationDescriber(account, traces, values).describe(culprits, builder);
    leaders.forEach(fact -> builder.fact(fact, Priority.LEADER));
    relevant.describe(builder);
    DiagramNodeOrder participants = new DiagramNodeOrder(account, events);
    events.stream()
        .flatMap(event -> sentMessages.of(event).stream())
        .filter(sending -> sentMessages.loss(sending).isPresent())
        .map(Sending::to)
        .filter(account.system()::contains)
        .forEach(participants::add);
    return assemble(
        describer.facts().headline(violation),
        describer.mergedWith(
            builder.selected(account.minimal() ? Story.MAX_DETAILED_STEPS : MAX_OWN_STEPS),
            relevant),
        Picture.of(events, participants.lanes(relevant.faults()), relevant.faults()));
  }

  /** Returns the included operations, and a few concurrent writes that may have interfered. */
  private List<Operation> tracked() {
    Stream<Operation> writes =
        others().filter(operation -> !account.isRead(operation)).limit(MAX_OTHER_WRITES);
    return Stream.concat(included.stream(), writes).toList();
  }

  /** Returns whether an operation is one of the last two in conflict; earlier ones only prepare. */
  private boolean isDeciding(Operation operation) {
    return isCulprit(operation)
        && culprits.stream().filter(other -> other.invoked() > operation.invoked()).count() < 2;
  }

  /** Returns the story of these sentences and this picture, to which it adds the operations. */
  public Story assemble(List<Story.Step> steps, Picture picture) {
    return assemble(ViolationMessageTimeEditor.abbreviated(violation.headline()), steps, picture);
  }

  private Story assemble(String headline, List<Story.Step> steps, Picture picture) {
    return new Story(
        Story.Opening.OPERATIONS,
        headline,
        report
            .map(HistoryReport::model)
            .map(ConsistencyGuaranteeDescriber::of)
            .or(() -> DescribedService.of(account.service()).map(DescribedService::guarantee))
            .orElse(REASON),
        "",
        steps,
        picture.with(bars(), List.of()));
  }

  private List<OperationTrace> traces(SentMessageIndex sentMessages) {
    long until =
        culprits.stream()
            .mapToLong(each ->
                each.outcome() instanceof Outcome.Unknown
                    ? recording.beginning(each.id())
                    : recording.ending(each.id()))
            .max()
            .orElseThrow();
    List<OperationTrace> traces = new ArrayList<>();
    for (Operation operation : included) {
      OperationTrace trace = new OperationTrace(recording, sentMessages, operation, until);
      SortedSet<String> written = ClientValueFinder.in(operation.operation());
      if (!written.isEmpty()) {
        trace.addDeliveries(
            step -> !Collections.disjoint(written, ClientValueFinder.in(step.content())), until);
      }
      traces.add(trace);
    }
    return traces;
  }

  /** Returns the latest operation that may have written the value that the reader saw. */
  private Optional<Operation> source(Operation reader) {
    return account.result().history().stream()
        .filter(each -> each.id() != reader.id() && each.invoked() <= reader.completed())
        .filter(each -> sharePartition(each, reader) && mayHaveWritten(each, reader))
        .max(Comparator.comparingLong(Operation::invoked));
  }

  private boolean mayHaveWritten(Operation writer, Operation reader) {
    Model<Object, Object, Object> model = account.model().orElseThrow();
    Optional<Object> result = ExplanationInput.result(reader);
    Optional<Object> found = result.flatMap(seen -> model.needs(reader.operation(), seen));
    if (found.isEmpty()) {
      return sawValueOf(writer, result);
    }
    return switch (model.effect(writer.operation(), ExplanationInput.result(writer))) {
      case Model.Effect.Nothing<Object> nothing -> false;
      case Model.Effect.Leaves<Object> leaves -> leaves.state().equals(found.get());
      case Model.Effect.MayLeave<Object> may -> may.state().equals(found.get());
      // The last append is the source of a value only if all conflicting operations are reads.
      case Model.Effect.Varies<Object> varies ->
          culprits.stream().allMatch(account::isRead)
              && ((varies.mayLeave().test(found.get())
                      && varies.from().apply(found.get()).isPresent())
                  || sawValueOf(writer, result));
    };
  }

  private static boolean sawValueOf(Operation writer, Optional<Object> result) {
    return !Collections.disjoint(
        ClientValueFinder.in(result), ClientValueFinder.in(writer.operation()));
  }

  private boolean sharePartition(Operation one, Operation other) {
    return account
        .model()
        .filter(
            model -> model.partition(one.operation()).equals(model.partition(other.operation())))
        .isPresent();
  }

  /** Returns the leader at the start of the explained time range, and those elected during it. */
  public List<Reported> leaders() {
    List<Reported> leaders = new ArrayList<>();
    for (Reported fact : recording.facts()) {
      if (fact.fact() instanceof Leadership && fact.time() <= to) {
        if (fact.time() < from) {
          leaders.clear();
        }
        leaders.add(fact);
      }
    }
    return leaders;
  }

  /** Returns the other operations on the same key in the explained time range. */
  private Stream<Operation> others() {
    return account.result().history().stream()
        .filter(operation -> operation.completed() >= from && operation.invoked() <= to)
        .filter(operation ->
            sharePartition(operation, culprits.getFirst()) && !included.contains(operation))
        .limit(report.isPresent() ? 0 : MAX_OTHERS);
  }

  private List<Bar> bars() {
    return Stream.of(culprits.stream(), included.stream(), others())
        .flatMap(some -> some)
        .distinct()
        .map(operation -> new Bar(operation, culprits.contains(operation)))
        .toList();
  }
}
