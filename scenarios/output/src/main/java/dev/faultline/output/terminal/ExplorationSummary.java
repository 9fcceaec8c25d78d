package dev.faultline.output.terminal;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.execution.RunRecording;
import dev.faultline.explore.Counterexample;
import dev.faultline.explore.Exploration;
import dev.faultline.explore.search.SearchBounds;
import dev.faultline.explore.search.SearchResult;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Scenario;
import dev.faultline.schedule.ScheduleRunner;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import dev.faultline.workload.PlannedOperation;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats the terminal summary of {@code explore}. */
public final class ExplorationSummary {
  private static final int INDENT = 4;
  private static final int MAX_INVARIANTS = 4;

  /** A longer counterexample omits steps of the schedule after which the search began. */
  private static final int MAX_STEPS = 40;

  private final Exploration exploration;
  private final Diagnostics diagnostics;
  private final Optional<ModelScope> scope;
  private final TerminalStyle ink;

  public ExplorationSummary(
      Exploration exploration,
      Diagnostics diagnostics,
      Optional<ModelScope> scope,
      TerminalStyle ink) {
    this.diagnostics = diagnostics;
    this.exploration = exploration;
    this.scope = scope;
    this.ink = ink;
  }

  /** Returns the verbose summary of a search that took {@code nanos}. */
  public String verbose(long nanos) {
    Rows rows = new Rows(ink);
    headline(rows, nanos);
    exploration
        .counterexample()
        .ifPresentOrElse(found -> violation(rows, found), () -> coverage(rows, Verbosity.VERBOSE));
    scope.ifPresent(model -> DiagnosticPrinter.write(rows, model));
    return rows.toString();
  }

  /** Returns the default summary, for which it runs a counterexample in an {@code execution}. */
  public SummaryLayout concise(Function<Scenario, Execution> execution) {
    String name = exploration.scenario().name();
    String states = NumberFormats.count(exploration.search().states(), "state");
    SummaryLayout layout;
    if (exploration.counterexample().isPresent()) {
      Counterexample found = exploration.counterexample().get();
      RunRecording recorded = execution.apply(found.scenario()).record(Progress.NONE);
      FailureSummary summary = FailureSummary.of(recorded.account(), recorded.run().names());
      layout =
          new SummaryLayout(
                  ink, verdict(), FailureSummary.answer(found.violation(), summary.names()))
              .context(
                  name
                      + ": a shortest counterexample, of "
                      + NumberFormats.count(found.steps().size(), "step")
                      + ", after "
                      + states);
      summary.addTo(layout);
      layout.evidence(this::expectation).evidence(this::diagnosticsOfSearch);
    } else {
      boolean isComplete = exploration.search().end() == SearchResult.End.EXHAUSTED;
      String extent = isComplete ? "all " + states + " within the bounds" : "the first " + states;
      layout =
          new SummaryLayout(
                  ink, verdict(), name + ": " + omission("; ") + "no violation in " + extent)
              .evidence(rows -> coverage(rows, Verbosity.NORMAL));
    }
    return layout.evidence(rows -> scope.ifPresent(model -> DiagnosticPrinter.write(rows, model)));
  }

  /** Code that only admin commands reach can have a bug that {@code run} finds at once. */
  private String omission(String separator) {
    return exploration.omitsAdminCommands() ? "admin commands were not searched" + separator : "";
  }

  /** A counterexample's steps are not counted as the depth is, so a violation shows no depth. */
  private void headline(Rows rows, long nanos) {
    SearchResult search = exploration.search();
    rows.line(
        0,
        verdict()
            + "  "
            + ink.strong(exploration.scenario().name())
            + "   "
            + (exploration.counterexample().isEmpty() ? omission(" · ") : "")
            + (search.end() == SearchResult.End.EXHAUSTED ? "all " : "")
            + NumberFormats.count(search.states(), "state")
            + " in "
            + NumberFormats.duration(nanos)
            + " · "
            + exploration
                .counterexample()
                .map(found -> NumberFormats.count(found.steps().size(), "step"))
                .orElse("depth " + search.depth()));
  }

  private String verdict() {
    Verdict verdict = exploration.verdict();
    String word = verdict.name();
    boolean isExpected = exploration.asExpected() && !diagnostics.hasErrors();
    if (showsExpectation() || diagnostics.hasErrors()) {
      word += isExpected ? ", as expected" : ", not as expected";
    }
    if (isExpected) {
      return ink.good(word);
    }
    return verdict == Verdict.UNDECIDED ? ink.doubtful(word) : ink.bad(word);
  }

  private void violation(Rows rows, Counterexample found) {
    List<Counterexample.Step> steps = found.steps();
    Violation violation = found.violation();
    // The last step before a deadlock or quiescence can be a loss, which is no event.
    boolean isAtEnd =
        violation.check().equals(ScheduleRunner.DEADLOCK) || violation.needsRecovery();
    new ViolationPrinter(
            rows,
            List.of(violation),
            event ->
                isAtEnd && event == violation.event() && !steps.isEmpty()
                    ? Optional.of("step " + steps.size())
                    : place(steps, event))
        .write();
    rows.gap();
    int digits = Integer.toString(steps.size()).length();
    int first = Math.clamp(exploration.prefixSteps(), 0, Math.max(0, steps.size() - MAX_STEPS));
    if (first > 0) {
      rows.line(INDENT, ink.faint("after " + NumberFormats.count(first, "earlier step") + ":"));
    }
    for (int i = first; i < steps.size(); i++) {
      String number = Integer.toString(i + 1);
      int margin = INDENT + digits + 2;
      List<String> lines = Rows.wrap(steps.get(i).words(), Rows.WIDTH - margin - 2);
      rows.line(INDENT + digits - number.length(), ink.faint(number) + "  " + lines.getFirst());
      lines.stream().skip(1).forEach(line -> rows.line(margin + 2, line));
    }
    if (!steps.isEmpty()) {
      rows.gap();
    }
    expectation(rows);
    bounds(rows);
  }

  private static Optional<String> place(List<Counterexample.Step> steps, long event) {
    return IntStream.range(0, steps.size())
        .filter(i -> steps.get(i).event().equals(Optional.of(event)))
        .mapToObj(i -> "step " + (i + 1))
        .findFirst();
  }

  private void coverage(Rows rows, Verbosity verbosity) {
    rows.gap();
    rows.sentences("undecided", exploration.doubts());
    rows.sentences("next", advice());
    expectation(rows);
    Iterator<String> words = exploration.operations().iterator();
    items(
        rows,
        "operations",
        exploration.searchedOperations().stream()
            .map(each -> each.client() + " " + words.next())
            .toList());
    bounds(rows);
    rows.sentences("assumes", exploration.assumptions());
    String where = exploration.prefixSteps() > 0 ? " after its beginning" : "";
    rows.row(
        "not used",
        "the scenario's faults, rates and latencies"
            + where
            + "; liveness and times are not checked");
    boolean isComplete = exploration.search().end() == SearchResult.End.EXHAUSTED;
    items(rows, isComplete ? "held" : "held so far", abbreviated(exploration.evaluated()));
    items(rows, "not evaluated", exploration.neverEvaluated(), "no state had anything to check");
    items(rows, "not checked", exploration.skipped(), "only run and fuzz can");
    items(rows, "not selected", abbreviated(exploration.unselected()));
    if (verbosity == Verbosity.VERBOSE) {
      items(rows, "reachable", exploration.reachedGoals());
    }
    items(rows, isComplete ? "unreachable" : "not reached", exploration.missedGoals());
    if (isComplete && verbosity == Verbosity.VERBOSE) {
      rows.row(
          "collision",
          String.format(
              Locale.ROOT,
              "the probability that two states shared a hash is at most %.0e",
              exploration.collisionProbability()));
    }
  }

  private List<String> advice() {
    Optional<String> raise =
        switch (exploration.search().end()) {
          case DEPTH_LIMIT -> Optional.of("raise --max-depth");
          case STATE_LIMIT -> Optional.of("raise --max-states");
          case TIME_LIMIT -> Optional.of("raise --time");
          case MEMORY_LIMIT ->
              Optional.of(
                  "raise the heap, as in FAULTLINE_JAVA_OPTS=-Xmx16g, and any --max-memory");
          case INTERRUPTED -> Optional.of("let it run longer");
          case EXHAUSTED, VIOLATION -> Optional.empty();
        };
    List<String> savings = new ArrayList<>(List.of("lower bounds"));
    if (exploration.searchedOperations().stream().map(PlannedOperation::client).distinct().count()
        > 1) {
      savings.add("fewer clients");
    }
    if (!exploration.bounds().slowDisks().isEmpty()) {
      savings.add("--slow-disks none");
    }
    if (exploration.evaluated().size() + exploration.neverEvaluated().size() > 1) {
      savings.add("one --check at a time");
    }
    savings.add("a later start with --from");
    return raise
        .map(first -> List.of(first, "or search fewer states: " + String.join(", ", savings)))
        .orElse(List.of());
  }

  /** Counts the invariants of the protocol if they are many. */
  private List<String> abbreviated(List<String> checks) {
    String protocol = exploration.scenario().system().protocol();
    List<String> others = checks.stream().filter(name -> !name.startsWith(protocol + "/")).toList();
    int invariants = checks.size() - others.size();
    return invariants <= MAX_INVARIANTS
        ? checks
        : Stream.concat(Stream.of(invariants + " invariants of " + protocol), others.stream())
            .toList();
  }

  private boolean showsExpectation() {
    return !(exploration.scenario().expect() instanceof Expectation.Pass)
        && exploration.search().end() != SearchResult.End.INTERRUPTED;
  }

  private void expectation(Rows rows) {
    if (showsExpectation() && !exploration.asExpected()) {
      rows.row("expected", exploration.scenario().expect().describe() + otherCheckHint());
    }
  }

  /** The violation of least depth need not be the one that a run of the scenario shows. */
  private String otherCheckHint() {
    return exploration.counterexample().isPresent()
            && exploration.scenario().expect() instanceof Expectation.Broken(Optional<String> check)
        ? check
            .filter(name ->
                exploration.evaluated().contains(name)
                    || exploration.neverEvaluated().contains(name))
            .map(name -> "; --check " + name + " searches for that alone")
            .orElse("")
        : "";
  }

  private void bounds(Rows rows) {
    SearchBounds bounds = exploration.bounds();
    List<String> all = new ArrayList<>();
    all.add(NumberFormats.count(exploration.scenario().system().nodes().size(), "server"));
    all.add(NumberFormats.count(exploration.operations().size(), "operation"));
    bounds.timers().forEach((name, firings) -> all.add(firings + " × '" + name + "'"));
    all.add(
        NumberFormats.count(
            bounds.timeouts(), bounds.timers().isEmpty() ? "timeout" : "other timeout"));
    boolean mayAllCrash = bounds.mayCrash().containsAll(exploration.scenario().system().nodes());
    all.add(
        NumberFormats.count(bounds.crashes(), "crash", "crashes")
            + (mayAllCrash || bounds.crashes() == 0
                ? ""
                : " of " + names(bounds.mayCrash(), " or ")));
    all.add(NumberFormats.count(bounds.duplicates(), "duplicate"));
    if (bounds.losses() > 0) {
      all.add(NumberFormats.count(bounds.losses(), "loss", "losses"));
    }
    all.add(NumberFormats.count(bounds.pauses(), "pause"));
    all.add("slow disks: " + slowDisks());
    if (!bounds.checksDeadlock()) {
      all.add("deadlocks allowed");
    }
    rows.items("bounds", all);
    if (exploration.prefixSteps() > 0) {
      rows.row(
          "begins",
          "after the "
              + NumberFormats.count(exploration.prefixSteps(), "step")
              + " of the schedule");
    }
    diagnosticsOfSearch(rows);
  }

  private void diagnosticsOfSearch(Rows rows) {
    List<Diagnostic> ofSearch = exploration.diagnostics().all();
    DiagnosticPrinter.writeAll(rows, diagnostics.except(each -> !ofSearch.contains(each)));
  }

  private String slowDisks() {
    List<NodeId> slow = exploration.bounds().slowDisks();
    if (slow.isEmpty()) {
      return "none";
    }
    return slow.containsAll(exploration.scenario().system().nodes()) ? "all" : names(slow, ", ");
  }

  private static String names(List<NodeId> nodes, String separator) {
    return nodes.stream().map(NodeId::name).collect(Collectors.joining(separator));
  }

  private void items(Rows rows, String label, List<String> items) {
    if (!items.isEmpty()) {
      rows.items(label, items);
    }
  }

  private void items(Rows rows, String label, List<String> items, String reason) {
    if (!items.isEmpty()) {
      rows.row(label, String.join(", ", abbreviated(items)) + " (" + reason + ")");
    }
  }
}
