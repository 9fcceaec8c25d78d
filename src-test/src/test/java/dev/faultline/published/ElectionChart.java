package dev.faultline.published;

import dev.faultline.reports.DistributionChart;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Draws how long our elections take over the quantiles that the Raft paper published.
 *
 * <p>Arguments: how many trials a curve; the picture to write, {@code .svg} or {@code .png}.
 */
public final class ElectionChart {
  private static final double NANOS = 1e6;

  private ElectionChart() {}

  public static void main(String[] arguments) {
    int trials = Integer.parseInt(arguments[0]);
    Path file = Path.of(arguments[1]);
    List<DistributionChart.Curve> curves =
        Arrays.stream(PublishedCurve.values()).map(curve -> curve(curve, trials)).toList();
    DistributionChart.write(
        "How long Raft is without a leader after a crash",
        trials
            + " trials a curve in the simulator (lines) and quantiles of figure 16, Ongaro and"
            + " Ousterhout, USENIX ATC 2014 (rings)",
        "from the crash until followers hear the next leader",
        curves,
        file);
  }

  private static DistributionChart.Curve curve(PublishedCurve published, int trials) {
    return new DistributionChart.Curve(
        "election timeout " + published.timeouts(),
        Arrays.stream(published.trials().run(trials))
            .map(millis -> NANOS * millis)
            .boxed()
            .toList(),
        published.quantiles().stream()
            .map(quantile ->
                new DistributionChart.Quantile(quantile.share(), NANOS * quantile.millis()))
            .toList());
  }
}
