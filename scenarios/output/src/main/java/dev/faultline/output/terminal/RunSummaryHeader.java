package dev.faultline.output.terminal;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.execution.CompletedRun;
import dev.faultline.reports.problems.UncheckedProblems;
import dev.faultline.scenario.Expectation;
import dev.faultline.schedule.ScheduleProgress;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;

/** Prints the first lines of a run's summary: the verdict, what it does not cover, and the run. */
record RunSummaryHeader(CompletedRun run, UncheckedProblems problems, TerminalStyle ink) {
  private static final String GAP = "  ";
  private static final String WIDE_GAP = "   ";

  /** Stands in for the wall time, so that the line breaks do not depend on the machine. */
  private static final String USUAL_WALL_TIME = "12.3 ms";

  void write(Rows rows) {
    String word = word();
    String verdict = ComparisonTable.coloured(run, problems, word, ink) + GAP;
    Optional<String> headline = headline();
    if (headline.isEmpty()) {
      identify(rows, verdict, word.length() + GAP.length());
      return;
    }
    List<String> lines = Rows.wrap(headline.get(), Rows.WIDTH - word.length() - GAP.length());
    rows.line(0, verdict + ink.doubtful(lines.getFirst()));
    lines.stream()
        .skip(1)
        .forEach(line -> rows.line(word.length() + GAP.length(), ink.doubtful(line)));
    identify(rows, GAP, GAP.length());
  }

  private Optional<String> headline() {
    return errors().or(this::undecidedChecks).or(this::uncheckedProblems);
  }

  /**
   * Names the checks that made a run undecided, unless the run itself gave them nothing to judge.
   */
  private Optional<String> undecidedChecks() {
    RunResult result = run.result();
    if (result.verdict() != Verdict.UNDECIDED || !result.undecided().isEmpty()) {
      return Optional.empty();
    }
    List<String> names =
        result.checks().stream()
            .filter(check -> check.verdict() == Verdict.UNDECIDED)
            .map(CheckResult::name)
            .distinct()
            .toList();
    return names.stream()
        .findFirst()
        .map(first ->
            "the check "
                + first
                + (names.size() == 1 ? "" : " and " + (names.size() - 1) + " more")
                + " reached no verdict");
  }

  /** A violation that was not expected needs no other reason, and is printed before the rest. */
  Optional<String> errors() {
    if (!run.meetsExpectation() && run.result().verdict() == Verdict.VIOLATION) {
      return Optional.empty();
    }
    String conjunction = run.result().verdict() == Verdict.PASS ? "but " : "";
    return DiagnosticPrinter.withErrors(run.errors()).map(conjunction::concat);
  }

  Optional<String> uncheckedProblems() {
    String conjunction = run.result().verdict() == Verdict.PASS ? "but " : "";
    return problems.isEmpty() ? Optional.empty() : Optional.of(conjunction + problems.headline());
  }

  /** Adds the name and the statistics after a prefix, on two lines if the name is long. */
  private void identify(Rows rows, String prefix, int prefixWidth) {
    String name = run.scenario().name();
    String seed = GAP + "seed " + run.result().seed();
    String statistics = statistics(NumberFormats.duration(run.wallNanos()));
    int width = prefixWidth + (name + seed + WIDE_GAP + statistics(USUAL_WALL_TIME)).length();
    String first = prefix + ink.strong(name) + seed;
    if (width <= Rows.WIDTH) {
      rows.line(0, first + WIDE_GAP + statistics);
    } else {
      rows.line(0, first).line(2, statistics);
    }
  }

  String word() {
    String word = run.result().verdict().name();
    if (run.scenario().expect() instanceof Expectation.Pass) {
      return word;
    }
    return word + (run.asExpected() ? ", as expected" : ", not as expected");
  }

  private String statistics(String wallTime) {
    RunResult result = run.result();
    String events = " · " + NumberFormats.count(result.events(), "event");
    if (result.notes().schedule().isPresent()) {
      ScheduleProgress schedule = result.notes().schedule().get();
      String taken =
          schedule.taken() < schedule.steps() ? NumberFormats.count(schedule.taken()) + " of " : "";
      return taken + NumberFormats.count(schedule.steps(), "step") + " in " + wallTime + events;
    }
    long planned = result.duration();
    String length =
        result.end() < planned
            ? "stopped at "
                + NumberFormats.moment(result.end())
                + " of "
                + NumberFormats.duration(planned)
                + ","
            : NumberFormats.duration(planned) + " simulated";
    return length
        + " in "
        + wallTime
        + RecoveryPhaseDurationFormatter.ifLong(
            planned, result.end() - planned, NumberFormats::duration)
        + events;
  }
}
