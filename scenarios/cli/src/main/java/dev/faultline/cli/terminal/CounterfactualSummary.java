package dev.faultline.cli.terminal;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Verdict;
import dev.faultline.comparison.Measures;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Fingerprints;
import dev.faultline.execution.FirstDifference;
import dev.faultline.metrics.Latency;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Formats a what-if replay: the recorded run next to the modified one. */
public final class CounterfactualSummary {
  /** The labels of the recorded and the modified run. */
  public static final String WAS = "as it was";

  public static final String WOULD = "as it would have been";

  private static final String NAME = "%-18s";
  private static final String COLUMN = "  %-22s";
  private static final String NO_CHANGE = "the same";

  private final Ink ink;
  private final CompletedRun was;
  private final CompletedRun would;
  private final Measures before;
  private final Measures after;
  private final Rows rows;

  private CounterfactualSummary(CompletedRun was, CompletedRun would, Ink ink) {
    this.ink = ink;
    this.was = was;
    this.would = would;
    this.before = Measures.of(was.result());
    this.after = Measures.of(would.result());
    this.rows = new Rows(ink);
  }

  /**
   * Returns the summary as multi-line text.
   *
   * @param whatIf the changed settings
   * @param parting the first difference; empty if the runs match throughout the fault phase
   */
  public static String of(
      CompletedRun was,
      CompletedRun would,
      List<String> whatIf,
      Optional<FirstDifference> parting,
      Ink ink) {
    CounterfactualSummary summary = new CounterfactualSummary(was, would, ink);
    summary.write(whatIf, parting);
    return summary.rows.toString();
  }

  private void write(List<String> whatIf, Optional<FirstDifference> parting) {
    String seed = "  seed " + was.result().seed();
    rows.line(0, ink.strong(was.scenario().name()) + seed + "  " + String.join(" ", whatIf));
    rows.gap();
    rows.line(2, row("", WAS, WOULD, "difference"));
    measures();
    rows.gap();
    verdicts();
    fingerprints();
    parting.ifPresent(this::parting);
    new FaultRows(rows, was.result(), was.names()).write();
  }

  private void measures() {
    if (was.result().readings().isAboutLoad()) {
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
    line(
        "longest outage",
        outage(before),
        outage(after),
        span(after.longestOutage() - before.longestOutage()));
    perOperation("messages per op", before.messagesPerOperation(), after.messagesPerOperation());
    perOperation("syncs per op", before.syncsPerOperation(), after.syncsPerOperation());
    long more = after.availability().succeeded() - before.availability().succeeded();
    line(
        "succeeded",
        Figures.count(before.availability().succeeded()),
        Figures.count(after.availability().succeeded()),
        more == 0 ? NO_CHANGE : sign(more > 0) + Figures.count(Math.abs(more)));
  }

  private void latency(String name, ToLongFunction<Latency> quantile) {
    latency(
        name,
        before.latency().map(quantile::applyAsLong),
        after.latency().map(quantile::applyAsLong));
  }

  private void latency(String name, Optional<Long> was, Optional<Long> would) {
    String difference = was.isPresent() && would.isPresent() ? span(would.get() - was.get()) : "";
    line(name, ComparisonTable.duration(was), ComparisonTable.duration(would), difference);
  }

  private void perOperation(String name, Optional<Double> was, Optional<Double> would) {
    String difference =
        was.isPresent() && would.isPresent() ? difference(would.get() - was.get()) : "";
    line(name, ComparisonTable.number(was), ComparisonTable.number(would), difference);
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
    return measures.longestOutage() == 0 ? "none" : Figures.duration(measures.longestOutage());
  }

  private static String span(long nanos) {
    return nanos == 0 ? NO_CHANGE : sign(nanos > 0) + Figures.duration(Math.abs(nanos));
  }

  private static String sign(boolean more) {
    return more ? "+" : "-";
  }

  private void line(String name, String before, String after, String difference) {
    rows.line(2, row(name, before, after, difference));
  }

  private static String row(String name, String before, String after, String difference) {
    return String.format(
            Locale.ROOT, NAME + COLUMN + COLUMN + "  %s", name, before, after, difference)
        .stripTrailing();
  }

  private void verdicts() {
    rows.row("verdict", List.of(verdict(WAS, was), verdict(WOULD, would)));
  }

  private String verdict(String name, CompletedRun run) {
    List<String> broken =
        run.result().checks().stream()
            .filter(check -> check.verdict() == Verdict.VIOLATION)
            .map(CheckResult::name)
            .toList();
    String word = ComparisonTable.coloured(run, ComparisonTable.verdict(run), ink);
    return Rows.pad(name, WOULD.length() + 2)
        + word
        + (broken.isEmpty() ? "" : ": " + String.join(", ", broken));
  }

  private void fingerprints() {
    String one = Fingerprints.text(was.result().fingerprint());
    String other = Fingerprints.text(would.result().fingerprint());
    rows.row(
        "fingerprint",
        one.equals(other)
            ? "the same, " + one + ": the change has no effect"
            : "different, as expected: " + other + " instead of " + one);
  }

  private void parting(FirstDifference found) {
    rows.row(
        "first differs",
        List.of(
            "in event " + Figures.count(found.event()) + " at " + Figures.moment(found.time()),
            Rows.pad(WAS, WOULD.length() + 2) + found.first(),
            Rows.pad(WOULD, WOULD.length() + 2) + found.second()));
  }
}
