package dev.faultline.output.terminal;

import dev.faultline.check.CheckResult;
import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.execution.CompletedRun;
import dev.faultline.metrics.StatedLimit;
import dev.faultline.reports.WorstSloGateMeasurement;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.AbbreviatedLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prints a line for each gate, with its value and limit, and one for the checks that held. */
record CheckListPrinter(Rows rows, CompletedRun run, TerminalStyle ink) {
  /** Limits are aligned unless a value is longer than this. */
  private static final int MAX_VALUE_WIDTH = 56;

  private record Line(Verdict verdict, String text, Optional<String> limit) {}

  /** Returns the summary's answer for a violation. */
  static String missed(Violation violation, CompletedRun run) {
    return FailureSummary.answer(headline(violation, run), violation.check());
  }

  /** Returns the headline of a violation, with rounded durations if it is a gate's. */
  static String headline(Violation violation, CompletedRun run) {
    String headline = run.names().in(violation.headline());
    for (Validation gate : run.scenario().thresholds()) {
      if (gate.name().equals(violation.check()) && gate instanceof StatedLimit stated) {
        return DurationRounder.in(headline, stated.describeLimit());
      }
    }
    return headline;
  }

  /** Returns the summary's answer for a run that only its checks leave undecided. */
  static Optional<String> firstUndecided(CompletedRun run) {
    RunResult result = run.result();
    return result.checks().stream()
        .filter(any -> result.verdict() == Verdict.UNDECIDED && result.undecided().isEmpty())
        .filter(check -> check.verdict() == Verdict.UNDECIDED)
        .findFirst()
        .map(check -> named(check, run));
  }

  /** Leaves out the check whose result is the summary's first line. */
  void write(Optional<String> answer) {
    List<Validation> gates = new ArrayList<>(run.scenario().thresholds());
    List<Line> lines = new ArrayList<>();
    List<String> held = new ArrayList<>();
    for (CheckResult check : run.result().checks()) {
      Optional<Validation> gate =
          gates.stream().filter(each -> each.name().equals(check.name())).findFirst();
      gate.ifPresent(gates::remove);
      if (check.verdict() == Verdict.PASS && gate.isPresent()) {
        lines.add(passed(gate.get(), check));
      } else if (check.verdict() == Verdict.PASS) {
        waiver(check, run)
            .ifPresentOrElse(
                words -> lines.add(line(Verdict.UNDECIDED, words)), () -> held.add(check.name()));
      } else if (check.verdict() == Verdict.UNDECIDED) {
        lines.add(line(Verdict.UNDECIDED, named(check, run)));
      }
    }
    run.result()
        .violations()
        .forEach(each -> lines.add(line(Verdict.VIOLATION, missed(each, run))));
    if (!held.isEmpty()) {
      lines.add(line(Verdict.PASS, AbbreviatedLists.checks(held)));
    }
    write(
        lines.stream()
            .distinct()
            .filter(line -> !answer.equals(Optional.of(line.text())))
            .toList());
    run.result().checks().stream()
        .flatMap(check -> allowedAnomalies(check, Rows.WIDTH - 4).stream())
        .forEach(line -> rows.line(4, line));
    run.guaranteeShortfall().ifPresent(words -> rows.row("guarantees", words));
  }

  /** Adds the checks that were waived, or undecided in a run that went on to its end. */
  void writeWithoutVerdict() {
    boolean isWhole = run.result().end() >= run.result().duration();
    write(
        run.result().checks().stream()
            .flatMap(check ->
                waiver(check, run)
                    .or(() ->
                        Optional.of(named(check, run))
                            .filter(any -> isWhole && check.verdict() == Verdict.UNDECIDED))
                    .stream())
            .map(text -> line(Verdict.UNDECIDED, text))
            .toList());
  }

  /** Describes an invariant that held only because the settings excuse some of its cases. */
  static Optional<String> waiver(CheckResult check, CompletedRun run) {
    return run.waiver(check).map(why -> check.name() + " held only in part: " + why);
  }

  private static Line line(Verdict verdict, String text) {
    return new Line(verdict, text, Optional.empty());
  }

  private Line passed(Validation gate, CheckResult check) {
    return gate instanceof StatedLimit stated
        ? new Line(
            Verdict.PASS,
            DurationRounder.in(
                stated
                    .describeFigure(run.result().ending())
                    .or(() -> worstSpan(check))
                    .orElseGet(() -> named(check, run)),
                stated.describeLimit()),
            Optional.of(stated.describeLimit()))
        : line(Verdict.PASS, named(check, run));
  }

  private static Optional<String> worstSpan(CheckResult check) {
    return check
        .worst()
        .map(
            span -> RunSummaryFormatter.worstSpan(new WorstSloGateMeasurement(check.name(), span)));
  }

  static String named(CheckResult check, CompletedRun run) {
    return check.name() + check.why().map(why -> ": " + run.names().in(why)).orElse("");
  }

  private void write(List<Line> lines) {
    int width =
        lines.stream()
            .filter(line -> line.limit().isPresent())
            .mapToInt(line -> line.text().length())
            .filter(length -> length <= MAX_VALUE_WIDTH)
            .max()
            .orElse(0);
    for (Line line : lines) {
      String text =
          line.limit()
              .map(limit -> Rows.pad(line.text(), width + 2) + "(" + limit + ")")
              .orElse(line.text());
      List<String> wrapped = Rows.wrap(text, Rows.WIDTH - 4);
      rows.line(2, mark(line.verdict()) + " " + wrapped.getFirst());
      wrapped.stream().skip(1).forEach(rest -> rows.line(4, rest));
    }
  }

  private String mark(Verdict verdict) {
    return switch (verdict) {
      case PASS -> ink.good("✓");
      case VIOLATION -> ink.bad("✗");
      case UNDECIDED -> ink.doubtful("?");
    };
  }

  /** Returns lines on the anomalies that a check found, but that its model allows. */
  static List<String> allowedAnomalies(CheckResult check, int width) {
    return check.why().stream()
        .filter(why ->
            check.verdict() == Verdict.PASS && ConsistencyModel.named(check.name()).isPresent())
        .flatMap(why -> Rows.wrap(check.name() + ": " + why, width).stream())
        .toList();
  }
}
