package dev.faultline.output.terminal;

import static dev.faultline.output.terminal.CounterfactualSummary.MODIFIED;
import static dev.faultline.output.terminal.CounterfactualSummary.RECORDED;

import dev.faultline.comparison.Measures;
import dev.faultline.comparison.Side;
import dev.faultline.execution.CompletedRun;
import dev.faultline.metrics.Latency;
import dev.faultline.metrics.OutageExtent;
import dev.faultline.reports.page.Overview;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** The figures of a recorded run and of its what-if replay, with their differences. */
public final class CounterfactualTable {
  private static final String NO_CHANGE = "the same";

  private final CompletedRun recorded;
  private final CompletedRun modified;
  private final Measures before;
  private final Measures after;
  private final List<List<String>> lines = new ArrayList<>();

  public CounterfactualTable(CompletedRun recorded, CompletedRun modified) {
    this.recorded = recorded;
    this.modified = modified;
    this.before = Measures.of(recorded.result());
    this.after = Measures.of(modified.result());
    addFigures();
  }

  void write(Rows rows) {
    write(rows, headings(""));
    lines.forEach(cells -> write(rows, cells));
  }

  private static void write(Rows rows, List<String> cells) {
    rows.line(
        2, String.format(Locale.ROOT, "%-18s  %-12s  %-12s  %s", cells.toArray()).stripTrailing());
  }

  public Overview.Table forPage() {
    List<Overview.Row> rows = lines.stream().map(Overview.Row::of).toList();
    return new Overview.Table("Differences", headings("figure"), rows, List.of(), true);
  }

  private static List<String> headings(String first) {
    return List.of(first, RECORDED, MODIFIED, "difference");
  }

  private void addFigures() {
    if (recorded.result().readings().isAboutLoad()) {
      latency("latency mean", before.meanLatency(), after.meanLatency());
    }
    latency("latency p50", Latency::p50);
    latency("latency p99", Latency::p99);
    latency("latency max", Latency::max);
    line(
        "available",
        ComparisonTable.availability(before),
        ComparisonTable.availability(after),
        points(after.availability().share() - before.availability().share()));
    if (recorded.result().traffic().serviceLevels().measuresOutages()) {
      line(
          "longest outage",
          outage(before),
          outage(after),
          span(after.longestOutage() - before.longestOutage()));
      outageShares();
    }
    perOperation("messages per op", before.messagesPerOperation(), after.messagesPerOperation());
    perOperation("syncs per op", before.syncsPerOperation(), after.syncsPerOperation());
    long more = after.availability().succeeded() - before.availability().succeeded();
    line(
        "succeeded",
        NumberFormats.count(before.availability().succeeded()),
        NumberFormats.count(after.availability().succeeded()),
        more == 0 ? NO_CHANGE : sign(more > 0) + NumberFormats.count(Math.abs(more)));
  }

  private void outageShares() {
    OutageExtent was = new Side(RECORDED, recorded, before).longestOutage();
    OutageExtent is = new Side(MODIFIED, modified, after).longestOutage();
    if (was.isPartial() || is.isPartial()) {
      line("  share of load", share(was), share(is), "");
    }
  }

  private static String share(OutageExtent outage) {
    return outage.nanos() == 0 ? MetricTable.NONE : outage.describeShare();
  }

  private void latency(String name, ToLongFunction<Latency> quantile) {
    latency(
        name,
        before.latency().map(quantile::applyAsLong),
        after.latency().map(quantile::applyAsLong));
  }

  private void latency(String name, Optional<Long> recorded, Optional<Long> modified) {
    String difference =
        recorded.isPresent() && modified.isPresent() ? span(modified.get() - recorded.get()) : "";
    line(name, ComparisonTable.duration(recorded), ComparisonTable.duration(modified), difference);
  }

  private void perOperation(String name, Optional<Double> recorded, Optional<Double> modified) {
    String difference =
        recorded.isPresent() && modified.isPresent()
            ? difference(modified.get() - recorded.get())
            : "";
    line(name, ComparisonTable.number(recorded), ComparisonTable.number(modified), difference);
  }

  private static String difference(double value) {
    String text = String.format(Locale.ROOT, "%.1f", Math.abs(value));
    return text.equals("0.0") ? NO_CHANGE : sign(value > 0) + text;
  }

  private static String points(double share) {
    String text = String.format(Locale.ROOT, "%.2f", Math.abs(share) * 100);
    return text.equals("0.00") ? NO_CHANGE : sign(share > 0) + text + " points";
  }

  private static String outage(Measures measures) {
    return measures.longestOutage() == 0
        ? "none"
        : NumberFormats.duration(measures.longestOutage());
  }

  private static String span(long nanos) {
    return nanos == 0 ? NO_CHANGE : sign(nanos > 0) + NumberFormats.duration(Math.abs(nanos));
  }

  private static String sign(boolean more) {
    return more ? "+" : "-";
  }

  private void line(String name, String before, String after, String difference) {
    lines.add(List.of(name, before, after, difference));
  }
}
