package dev.faultline.output.terminal;

import dev.faultline.check.Anomaly;
import dev.faultline.check.Sighting;
import dev.faultline.check.Violation;
import dev.faultline.reports.anomaly.AnomalyView;
import dev.faultline.reports.anomaly.HistoryReportView;
import dev.faultline.values.NumberFormats;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/** Prints violations with the facts that are their evidence. */
public final class ViolationPrinter {
  private static final int SHOWN = 3;
  private static final int SHOWN_FRAMES = 10;
  private static final int SHOWN_LINES = 5;

  private static final int INDENT = 4;
  private static final int MIN_FACT_WIDTH = 40;

  private final Rows rows;
  private final List<Violation> violations;
  private final LongFunction<Optional<String>> places;

  /** Takes the rows to add to, and the violations in order of discovery. */
  public ViolationPrinter(Rows rows, List<Violation> violations) {
    this(rows, violations, event -> Optional.empty());
  }

  /**
   * @param places names an event in place of its time and number, if it can
   */
  ViolationPrinter(Rows rows, List<Violation> violations, LongFunction<Optional<String>> places) {
    this.places = places;
    this.rows = rows;
    this.violations = List.copyOf(violations);
  }

  /** Prints the first violations and counts the rest. */
  public void write() {
    violations.stream().limit(SHOWN).forEach(this::write);
    int more = violations.size() - SHOWN;
    if (more > 0) {
      rows.gap().line(2, "and " + NumberFormats.count(more, "more violation"));
    }
  }

  private void write(Violation violation) {
    rows.gap().line(2, violation.check() + "  " + where(violation));
    Optional<HistoryReportView> report = HistoryReportView.of(violation);
    // The edges of a short cycle say all that its headline does, so the title is enough.
    report
        .map(view -> view.findings().getFirst())
        .filter(finding -> finding.summary().isEmpty())
        .map(AnomalyView::title)
        .or(() -> violation.anomaly().map(Anomaly::headline))
        .ifPresent(this::sentence);
    report.ifPresentOrElse(
        new HistoryAnomalyPrinter(rows, INDENT)::belowHeadline,
        () -> sentence(violation.message()));
    if (!violation.evidence().isEmpty()) {
      rows.gap();
      evidence(violation.evidence());
    }
    if (violation.isOfNodeFailure()) {
      ProgramOutputFormatter.stacks(rows, INDENT, violation.stack().orElse(""));
    } else {
      violation.stack().ifPresent(this::stack);
    }
  }

  private void sentence(String text) {
    Rows.wrap(text, Rows.WIDTH - INDENT).forEach(line -> rows.line(INDENT, line));
  }

  private String where(Violation violation) {
    return violation.event() == Violation.AT_THE_END
        ? "at the end of the run"
        : "at "
            + places
                .apply(violation.event())
                .orElseGet(
                    () -> NumberFormats.moment(violation.time()) + ", event " + violation.event());
  }

  private void evidence(List<Sighting> sightings) {
    int time = widest(sightings.stream().map(each -> NumberFormats.moment(each.time())).toList());
    int node = widest(sightings.stream().map(each -> each.node().name()).toList());
    int event = widest(sightings.stream().map(this::event).toList());
    for (Sighting each : sightings) {
      String moment = NumberFormats.moment(each.time());
      String place =
          " ".repeat(INDENT + time - moment.length())
              + moment
              + "  "
              + Rows.pad(each.node().name(), node + 2)
              + Rows.pad(event(each), event + 2);
      fact(place, FactTerminalFormatter.of(each.fact()));
    }
  }

  /** Prints a fact after its time, node and event, wrapped to a few lines. */
  private void fact(String place, String fact) {
    List<String> lines = Rows.wrap(fact, Math.max(MIN_FACT_WIDTH, Rows.WIDTH - place.length()));
    rows.line(0, place + lines.getFirst());
    lines.stream().skip(1).limit(SHOWN_LINES).forEach(line -> rows.line(place.length(), line));
    if (lines.size() > SHOWN_LINES + 1) {
      rows.line(place.length(), "…");
    }
  }

  private String event(Sighting sighting) {
    return places.apply(sighting.event()).orElse("event " + sighting.event());
  }

  private static int widest(List<String> texts) {
    return texts.stream().mapToInt(String::length).max().orElse(0);
  }

  private void stack(String stack) {
    List<String> lines = stack.lines().toList();
    lines.stream().limit(SHOWN_FRAMES).forEach(line -> rows.line(INDENT, line));
    if (lines.size() > SHOWN_FRAMES) {
      rows.line(INDENT, "  …");
    }
  }
}
