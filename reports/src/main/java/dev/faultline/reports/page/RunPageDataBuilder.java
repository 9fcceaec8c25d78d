package dev.faultline.reports.page;

import static dev.faultline.reports.page.ReportPageData.micros;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.diagnostic.Severity;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.GaugeSeries;
import dev.faultline.history.LeaderSpan;
import dev.faultline.history.OperationClass;
import dev.faultline.recording.Recording;
import dev.faultline.reports.ChartedGauges;
import dev.faultline.reports.anomaly.HistoryReportView;
import dev.faultline.reports.plot.ParallelTasks;
import dev.faultline.reports.plot.ParallelTasks.Task;
import dev.faultline.reports.problems.UncheckedProblem;
import dev.faultline.reports.problems.UncheckedProblems;
import dev.faultline.reports.story.CrashDataLossDescriber;
import dev.faultline.reports.story.DrawnState;
import dev.faultline.reports.story.ExplainCommandLine;
import dev.faultline.reports.story.ExplanationBuilder;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.FaultStartEventFinder;
import dev.faultline.reports.story.Moment;
import dev.faultline.reports.story.NodeLogExcerpt;
import dev.faultline.reports.story.PartitionSideFinder;
import dev.faultline.reports.story.RestartTimeFinder;
import dev.faultline.reports.story.Story;
import dev.faultline.servicelevel.StartUp;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.TraceEntry.Reported;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

final class RunPageDataBuilder {
  private final PageRun run;
  private final ExplanationInput account;
  private final Recording recording;
  private final RunResult result;
  private final Story story;
  private final NodeIndex nodes;
  private final StringTable names = new StringTable();

  /** The end time of the recording; the run may have continued after its first violation. */
  private final long recorded;

  /** Whether the page has the figures that may need the same seed's run without faults. */
  private final boolean hasServiceLevels;

  private RunPageDataBuilder(PageRun run, boolean hasServiceLevels) {
    this.hasServiceLevels = hasServiceLevels;
    this.run = run;
    this.account = run.account();
    this.recording = account.recording();
    this.result = account.result();
    this.story = run.story().named(run.names());
    this.nodes = new NodeIndex(run);
    this.recorded = outlastsRecording() ? recording.timeOf(recording.events()) : result.end();
  }

  static ReportPageData.Run of(PageRun run, int share, boolean hasServiceLevels) {
    try (ParallelTasks tasks = new ParallelTasks()) {
      return new RunPageDataBuilder(run, hasServiceLevels).data(share, tasks);
    }
  }

  private boolean outlastsRecording() {
    return recording.events() < result.events();
  }

  private ReportPageData.Run data(int share, ParallelTasks tasks) {
    boolean showsFigures = hasServiceLevels && !account.hasSchedule();
    DrawnState state = run.state().get();
    ShapeTable shapes = new ShapeTable(state.drawing(), nodes);
    Task<Packed> shapeChanges = tasks.start(shapes.columns()::packed);
    PageMoments moments = PageMoments.of(run, state);
    StoryDataBuilder stories = new StoryDataBuilder(run, nodes, shapes);
    PageEventSelector selection =
        new PageEventSelector(
            recording,
            Stream.concat(Stream.of(story), moments.key().stream().map(Moment::story)).toList(),
            result.faults(),
            share);
    EventTables tables = new EventTables(recording, nodes, names);
    Task<Packed> steps = tasks.start(tables.steps(selection)::packed);
    Task<Packed> lost = tasks.start(tables.lost()::packed);
    Task<Packed> operations =
        tasks.start(tables.operations(result.history(), result.readings().ledger())::packed);
    NodeStateTable stateTable = new NodeStateTable(recording, selection, nodes, names, share);
    Task<Packed> states = tasks.start(stateTable.columns()::packed);
    ReportPageData.Details texts =
        new EventDetailTables(account, selection, nodes, names)
            .details(
                stateTable.texts(),
                shapes.texts(),
                moments.operations().stream().map(stories::of).toList(),
                run.scenarioText());
    Task<String> details = tasks.start(() -> Packed.deflatedJson(texts));
    return new ReportPageData.Run(
        run.label(),
        run.scenario(),
        Long.toString(result.seed()),
        word(result.verdict()),
        run.expected(),
        Optional.of(run.problems())
            .filter(found -> !found.isEmpty())
            .map(RunPageDataBuilder::problems),
        diagnostics(run.diagnostics()),
        run.scope(),
        account.violation().map(Violation::check).orElse(""),
        story.headline(),
        run.about(),
        run.replay(),
        ExplainCommandLine.of(run.replay()),
        word(story.opening()),
        stories.of(story, List.of()),
        moments.key().stream().map(stories::of).toList(),
        new ReportPageData.Shapes(shapes.shapes(), shapeChanges.get()),
        account.violation().flatMap(HistoryReportView::of),
        story.reason(),
        story.stack(),
        Stream.concat(notes(selection).stream(), state.note().stream()).toList(),
        account.hasSchedule(),
        figures(),
        hasServiceLevels ? run.summary().get() : TerminalSummary.NONE,
        showsFigures ? ServiceLevelData.ifAny(result) : Optional.empty(),
        nodes.nodes(),
        faults(showsFigures ? FaultImpactData.of(result) : Map.of()),
        leaders(),
        ChartedGauges.of(result).stream().map(RunPageDataBuilder::level).toList(),
        WindowedMetricsData.of(result, run.limits(), showsFigures),
        familyData(share),
        account.hasSchedule() ? Optional.empty() : MeasurementsData.ifAny(result.measurements()),
        NodeLogsData.deflated(recording.logs(), nodes, NodeLogExcerpt.end(story), share),
        result.checks().stream().map(this::check).toList(),
        coverage(),
        micros(result.measured()),
        micros(result.end()),
        result.events(),
        names.names(),
        steps.get(),
        lost.get(),
        operations.get(),
        states.get(),
        details.get());
  }

  private static List<ReportPageData.ShownDiagnostic> diagnostics(Diagnostics shown) {
    return Stream.of(Severity.ERROR, Severity.WARNING, Severity.NOTE)
        .flatMap(severity ->
            shown.with(severity).stream()
                .map(each ->
                    new ReportPageData.ShownDiagnostic(
                        severity.word(), each.id(), each.sentence())))
        .toList();
  }

  private static ReportPageData.Problems problems(UncheckedProblems found) {
    return new ReportPageData.Problems(
        found.headline(),
        found.all().stream()
            .filter(each -> each.cause().isPresent())
            .map(UncheckedProblem::sentence)
            .toList(),
        found.instruction(),
        String.join("\n", found.yaml()));
  }

  private Map<String, Record> familyData(int share) {
    Map<String, Record> data = new TreeMap<>();
    PluginLoader.providers(ReportPagePlugin.class)
        .forEach(family -> data.putAll(family.of(run, share)));
    return data;
  }

  private List<ReportPageData.Leader> leaders() {
    Map<List<?>, String> roles = new HashMap<>();
    for (List<Reported> facts : List.of(recording.rareSkippedFacts(), recording.facts())) {
      for (Reported fact : facts) {
        if (fact.fact() instanceof Leadership leadership) {
          roles.put(List.of(fact.node(), leadership.term()), leadership.role());
        }
      }
    }
    List<LeaderSpan> spans =
        recording.skippedFacts() == 0
            ? LeadershipIntervalFinder.of(recording, recorded)
            : result.leaders();
    return spans.stream()
        .map(span ->
            new ReportPageData.Leader(
                nodes.of(span.node()),
                span.term(),
                roles.getOrDefault(List.of(span.node(), span.term()), "leads"),
                micros(span.from()),
                micros(span.to())))
        .toList();
  }

  private List<String> notes(PageEventSelector selection) {
    String further =
        "The run went on after its first violation, at event "
            + recording.events()
            + ". Later events are not shown.";
    List<String> notes = new ArrayList<>(outlastsRecording() ? List.of(further) : List.of());
    notes.addAll(selection.notes());
    if (account.hasSchedule()) {
      notes.add("The run follows a schedule. Its times only show the order of the steps.");
    }
    if (!result.hasHistory()) {
      notes.add("Operations were only counted; with history: full the page has each of them.");
    }
    if (!hasServiceLevels && !result.faults().isEmpty() && !result.history().isEmpty()) {
      notes.add("This page omits outages and the impact of faults.");
    }
    return notes;
  }

  private static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private ReportPageData.Figures figures() {
    ClassCounts counts = result.traffic().measured().counts();
    return new ReportPageData.Figures(
        counts.counted(),
        counts.of(OperationClass.SUCCEEDED),
        micros(result.readings().period().from()),
        micros(result.traffic().serviceLevels().startUp().map(StartUp::until).orElse(0L)));
  }

  private List<ReportPageData.Fault> faults(Map<FaultSpan, FaultImpactData> impacts) {

    return result.faults().stream()
        .map(fault -> fault(fault, Optional.ofNullable(impacts.get(fault))))
        .toList();
  }

  private ReportPageData.Fault fault(FaultSpan fault, Optional<FaultImpactData> impact) {
    return new ReportPageData.Fault(
        fault.kind().word(),
        run.names().in(fault.label()),
        nodes.of(fault.nodes()),
        PartitionSideFinder.of(account, fault).stream().map(nodes::of).toList(),
        micros(fault.from()),
        micros(end(fault)),
        exits(fault),
        FaultStartEventFinder.of(recording, fault),
        effects(fault),
        fault.skipped(),
        impact);
  }

  /** Returns when each node of a {@code stop} fault exited; it keeps working until then. */
  private List<Long> exits(FaultSpan fault) {
    if (fault.kind() != FaultKind.STOP) {
      return List.of();
    }
    List<Recording.Stop> stops = RestartTimeFinder.before(recording, fault);
    // A node that has not exited by the end of the recording is not known to be down.
    long unknown = fault.to() > recorded ? fault.to() : fault.from();
    return fault.nodes().stream()
        .map(node -> stops.stream().filter(stop -> stop.node().equals(node)).findFirst())
        .map(stop -> micros(stop.map(Recording.Stop::time).orElse(unknown)))
        .toList();
  }

  /** Returns when the page shows a fault as over: for stopped servers, when they restarted. */
  private long end(FaultSpan fault) {
    // A service never starts under its own name, and a pod may be replaced instead of restarted.
    long withoutRestart = account.hasPods() ? fault.to() : Math.max(fault.to(), result.end());
    return RestartTimeFinder.areNeededAfter(fault) && fault.to() <= recorded
        ? RestartTimeFinder.after(recording, fault).orElse(withoutRestart)
        : fault.spent();
  }

  private List<String> effects(FaultSpan fault) {
    Stream<String> losses =
        RestartTimeFinder.before(recording, fault).stream()
            .filter(stop -> stop.unhandled() + stop.writes() > 0)
            .map(this::words);
    return Stream.concat(whyIdle(fault), losses).map(run.names()::in).toList();
  }

  /** Returns why a fault that was not skipped had no effect; the page shows skipped ones itself. */
  private Stream<String> whyIdle(FaultSpan fault) {
    return account.result().computeIdleFaults().stream()
        .filter(idle -> fault.skipped().isEmpty() && idle.includes(fault))
        .map(idle -> "never acted: " + idle.why());
  }

  private String words(Recording.Stop stop) {
    return stop.node()
        + " discarded "
        + Stream.of(
                CrashDataLossDescriber.diskWrites(stop.writes()),
                CrashDataLossDescriber.messages(stop.unhandled()))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" and "));
  }

  private static ReportPageData.Level level(GaugeSeries curve) {
    return new ReportPageData.Level(
        curve.name(),
        curve.changes().stream()
            .map(change -> List.of(micros(change.time()), change.value()))
            .toList());
  }

  private ReportPageData.Check check(CheckResult check) {
    return new ReportPageData.Check(
        check.name(),
        word(check.verdict()),
        check.evaluations(),
        run.names().in(why(check)),
        account.reason(check.name()));
  }

  /** Returns the message of the check's first violation, or else the check's own explanation. */
  private String why(CheckResult check) {
    if (check.verdict() == Verdict.PASS && check.name().equals(ExplanationBuilder.LIVENESS)) {
      // The check's own time counts from the end of the fault phase, and reads like a fault's
      // time to recover.
      return result.faults().isEmpty()
          ? "the system was making progress at the end of the run"
          : "the system made progress once the faults had been removed";
    }
    return result.violations().stream()
        .filter(violation -> violation.check().equals(check.name()))
        .map(Violation::message)
        .findFirst()
        .or(check::why)
        .orElse("");
  }

  /** Returns the count of each fact type, the most frequent first. */
  private List<List<Object>> coverage() {

    Function<Map.Entry<String, Long>, List<Object>> pair =
        entry -> List.of(entry.getKey(), entry.getValue());
    return recording.factCounts().entrySet().stream()
        .sorted(
            Map.Entry.<String, Long>comparingByValue()
                .reversed()
                .thenComparing(Map.Entry.comparingByKey()))
        .map(pair)
        .toList();
  }
}
