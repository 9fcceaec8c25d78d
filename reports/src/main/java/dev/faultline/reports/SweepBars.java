package dev.faultline.reports;

import dev.faultline.reports.SweepView.Entry;
import dev.faultline.reports.SweepView.Measured;
import java.util.stream.DoubleStream;

/** The charts of a sweep that have a row and a bar for each compared point. */
record SweepBars(SweepView view) {
  private static final int NAMES = 300;
  private static final int NUMBER = 72;
  private static final int GAP = 24;

  /**
   * A bar so many times as long as the shortest is cut, or it would leave nothing of the others.
   */
  private static final int OUTLIER = 25;

  /** The scale goes on after the limit, so that a bar that is cut is seen to cross it. */
  private static final double PAST_LIMIT = 1.2;

  /** By p99, with the other measures beside it. */
  SweepSheet ranking() {
    return new SweepSheet(
        view,
        SweepHeadline.of(view),
        SweepSheet.aboutLatency(view, "whiskers"),
        EntryTable.bottom(view.compared()) + 36,
        this::drawRanking);
  }

  private void drawRanking(Pen pen) {
    EntryTable table = new EntryTable(pen, view.compared());
    double left = drawNames(table);
    double checks = SweepSheet.RIGHT - Math.max(NUMBER, table.width(Entry::checks, 210));
    double right = checks - GAP - 5 * NUMBER;
    MeasureScale scale = MeasureScale.duration(reach());
    table.bars(
        "p99 latency", left, right - left, scale, point -> point.percentile(99), Measured::holds);
    view.limit(99)
        .filter(limit -> scale.at(limit) <= 1)
        .ifPresent(limit ->
            table.mark(
                "limit " + MeasureScale.time(limit), left + (right - left) * scale.at(limit)));
    table.percentile(99, right + NUMBER);
    table.numbers("ratio", right + 2 * NUMBER, pen, this::ratio);
    table.percentile(50, right + 3 * NUMBER);
    table.percentile(99.9, right + 4 * NUMBER);
    table.availability(right + 5 * NUMBER);
    table.checks("checks", checks);
  }

  private double reach() {
    double[] values =
        view.compared().stream()
            .map(entry -> entry.point().percentile(99))
            .flatMapToDouble(p99 -> DoubleStream.of(p99.middle(), p99.high()))
            .filter(Double::isFinite)
            .sorted()
            .toArray();
    if (values.length == 0) {
      return 0;
    }
    double greatest =
        Math.max(
            values[values.length - 1],
            PAST_LIMIT
                * view.limit(99)
                    .filter(limit -> limit < 3 * values[values.length - 1])
                    .orElse(0.0));
    return Math.min(greatest, Math.max(OUTLIER * values[0], values[values.length / 2]));
  }

  private String ratio(Measured point) {
    double ratio =
        point.percentile(99).middle() / view.compared().getFirst().point().percentile(99).middle();
    return Double.isFinite(ratio) && ratio > 0 ? Units.significant(ratio) + " ×" : "";
  }

  /** The share that succeeded, beside the time in which nothing did. */
  SweepSheet availability() {
    return new SweepSheet(
        view,
        "Availability"
            + view.where()
            + ": "
            + SweepView.range(
                view.compared().stream().map(Entry::point), Measured::availability, Units::percent),
        SweepSheet.aboutSeeds(view, "Mean", "whiskers")
            + (view.availabilityLimit().isPresent()
                ? " Orange: a seed is below the limit."
                : " Orange: some operations failed.")
            + (longestOutage() == 0 ? " No run had an outage." : ""),
        EntryTable.bottom(view.compared()) + (view.availabilityLimit().isPresent() ? 36 : 24),
        this::drawAvailability);
  }

  private void drawAvailability(Pen pen) {
    EntryTable table = new EntryTable(pen, view.compared());
    double left = drawNames(table);
    double longest = longestOutage();
    double room = SweepSheet.RIGHT - left;
    double width = (longest == 0 ? room : room / 2 - GAP) - NUMBER;
    MeasureScale scale =
        MeasureScale.availability(
            view.compared().stream().map(entry -> entry.point().availability()).toList(),
            view.availabilityLimit(),
            0);
    table.bars(SweepLines.SUCCEEDED, left, width, scale, Measured::availability, this::isAvailable);
    view.availabilityLimit()
        .ifPresent(
            limit -> table.mark("limit " + Nines.label(limit), left + width * scale.at(limit)));
    table.availability(left + width + NUMBER);
    if (longest == 0) {
      return;
    }
    table.bars(
        SweepLines.OUTAGES,
        SweepSheet.RIGHT - NUMBER - width,
        width,
        MeasureScale.duration(longest),
        Measured::outage,
        this::isAvailable);
    table.numbers(
        "outages", SweepSheet.RIGHT, pen, point -> MeasureScale.time(point.outage().middle()));
  }

  private double longestOutage() {
    return view.compared().stream()
        .mapToDouble(entry -> entry.point().outage().high())
        .max()
        .orElse(0);
  }

  private boolean isAvailable(Measured point) {
    return point.availability().low() >= view.availabilityLimit().orElse(1.0);
  }

  /** Tells where the next column begins. */
  private static double drawNames(EntryTable table) {
    table.rules(SweepSheet.LEFT);
    table.names(SweepSheet.LEFT, NAMES);
    return SweepSheet.LEFT + table.width(Entry::name, NAMES) + GAP;
  }
}
