package dev.faultline.cli.terminal;

import dev.faultline.check.CheckResult;
import dev.faultline.check.ConsistencyRemarks;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.execution.CompletedRun;
import dev.faultline.metrics.StatedLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prints a line for each gate, with its value and limit, and one for the checks that held. */
record CheckListPrinter(Rows rows, CompletedRun run, Ink ink) {
  /** Limits are aligned unless a value is longer than this. */
  private static final int MAX_VALUE_WIDTH = 56;

  private record Line(Verdict verdict, String text, Optional<String> limit) {}

  /** Leaves out the first violation, which is the summary's first line. */
  void write() {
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
        run.waiver(check)
            .ifPresentOrElse(
                why -> lines.add(line(Verdict.UNDECIDED, "held only in part: " + why)),
                () -> held.add(check.name()));
      } else if (check.verdict() == Verdict.UNDECIDED) {
        lines.add(line(Verdict.UNDECIDED, named(check)));
      }
    }
    run.result().violations().stream()
        .skip(1)
        .forEach(
            each -> lines.add(line(Verdict.VIOLATION, FailureSummary.answer(each, run.names()))));
    if (!held.isEmpty()) {
      lines.add(line(Verdict.PASS, AbbreviatedLists.checks(held)));
    }
    write(lines.stream().distinct().toList());
    run.result().checks().forEach(this::allowedAnomalies);
    run.guaranteeShortfall().ifPresent(words -> rows.row("guarantees", words));
  }

  private static Line line(Verdict verdict, String text) {
    return new Line(verdict, text, Optional.empty());
  }

  private Line passed(Validation gate, CheckResult check) {
    return gate instanceof StatedLimit stated
        ? new Line(
            Verdict.PASS,
            stated.figureInWords(run.result().ending()).orElseGet(() -> named(check)),
            Optional.of(stated.limitInWords()))
        : line(Verdict.PASS, named(check));
  }

  private String named(CheckResult check) {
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

  private void allowedAnomalies(CheckResult check) {
    ConsistencyRemarks.of(check).allowed().stream()
        .flatMap(why -> Rows.wrap(check.name() + ": " + why, Rows.WIDTH - 4).stream())
        .forEach(line -> rows.line(4, line));
  }
}
