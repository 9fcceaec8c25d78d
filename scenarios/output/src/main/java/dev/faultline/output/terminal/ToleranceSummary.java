package dev.faultline.output.terminal;

import dev.faultline.campaign.tolerance.Cell;
import dev.faultline.campaign.tolerance.Row;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The summaries of {@code tolerates}.
 *
 * @param calm the scenario to which the conditions add their faults
 * @param rows those of the assumptions that were tried
 * @param assumptions how many the protocol has
 */
public record ToleranceSummary(
    Scenario calm,
    int seeds,
    List<Row> rows,
    int assumptions,
    boolean interrupted,
    TerminalStyle ink) {
  private static final int NAMED = 2;

  /** Returns the default summary, which describes only the violations inside the budget. */
  public SummaryLayout concise(String verdict) {
    return new SummaryLayout(ink, verdict, calm.system().protocol() + answer())
        .context(servers() + ", " + effort())
        .evidence(
            table -> ToleranceMatrix.of(rows, ink).lines().forEach(line -> table.line(0, line)))
        .evidence(this::violations)
        .evidence(text -> interruption().ifPresent(line -> text.line(2, line)));
  }

  public String verbose(String verdict, String protocol, long wallNanos) {
    return ink.legible(
        verdict
            + "  "
            + ink.strong(protocol)
            + "  "
            + servers()
            + " in "
            + NumberFormats.duration(wallNanos)
            + " · "
            + effort()
            + "\n\n"
            + ToleranceMatrix.of(rows, ink)
            + interruption().map(line -> "\n  " + line + "\n").orElse(""));
  }

  private String answer() {
    List<Row> broken = whereInside(Cell::isBroken);
    List<Row> undecided = whereInside(cell -> cell.undecided() > 0);
    if (!broken.isEmpty()) {
      return " fails when " + AbbreviatedLists.inLine(broken, NAMED, ToleranceSummary::condition);
    }
    if (!undecided.isEmpty()) {
      return ": no answer when "
          + AbbreviatedLists.inLine(undecided, NAMED, ToleranceSummary::condition);
    }
    return interrupted
        ? ": no violation inside its fault budget so far"
        : " stayed safe and available inside its fault budget";
  }

  private List<Row> whereInside(Predicate<Cell> test) {
    return rows.stream().filter(row -> row.inside().filter(test).isPresent()).toList();
  }

  private static String condition(Row row) {
    return row.assumption().name() + " (" + row.inside().orElseThrow().condition().words() + ")";
  }

  private void violations(Rows text) {
    for (Row row : rows) {
      row.inside()
          .flatMap(Cell::violation)
          .ifPresent(violation -> {
            text.line(2, ink.strong(condition(row)));
            Rows.wrap(FailureSummary.answer(violation, NodeNames.NONE), Rows.WIDTH - 4)
                .forEach(line -> text.line(4, line));
          });
    }
  }

  private String servers() {
    return NumberFormats.count(calm.system().nodes().size(), "server");
  }

  private String effort() {
    return NumberFormats.count(seeds, "seed")
        + " of "
        + NumberFormats.duration(calm.duration().toNanos())
        + " for each condition";
  }

  private Optional<String> interruption() {
    return interrupted
        ? Optional.of(
            "interrupted: " + rows.size() + " of " + assumptions + " assumptions were tried")
        : Optional.empty();
  }
}
