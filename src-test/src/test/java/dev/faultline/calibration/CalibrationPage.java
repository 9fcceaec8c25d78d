package dev.faultline.calibration;

import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Writes {@code docs/calibration.md}. */
public final class CalibrationPage {
  private static final String PAGE =
      """
      # Calibration

      Where queueing theory has a formula, a run gives its number. `src-test/benchmark calibrate` writes this page.

      Each row is the protocol [`balancer`](balancing.md) with all its checks: Poisson arrivals from ten clients, exponential
      work (constant in M/D/1), one balancer, a network that takes no time. ρ is the load, N the number of servers, and times are
      multiples of the mean work. *Measured* is the mean of the seeds 1 to 10 with its 95 %% confidence interval (Student's t), so
      about one interval in twenty misses by chance. After a warm-up each seed has 50 000 requests, 100 000 with several workers,
      and 400 000 at ρ = 0.9. No figure depends on the machine.

      `CalibrationTest` holds each row to its tolerance; those at ρ = 0.9 run [every night](../CONTRIBUTING.md#the-checks).

      ## One server

      %s
      In Little's law, L is measured at the server, λ and W at the clients.

      ## Balancers

      %s
      Under round robin each server is an E_N/M/1 queue. The formulas for d choices, Mitzenmacher's, are limits for infinitely
      many servers; a hundred are a little slower.

      ## The order of policies

      %s
      ## What is exact

      Unit tests of the policies hold two examples of their originals: smooth weighted round robin deals weights 5, 1, 1 out as
      a a b a c a a (nginx), and least requests weighs a server of weight 2 with 4 open requests 2/(4+1) = 0.4 (Envoy).
      """;

  /** Some systems stand in two tables. */
  private final Map<Rig, List<RunResult>> runs = new HashMap<>();

  /** Writes the page to the file that is named. */
  public static void main(String[] arguments) throws IOException {
    Files.writeString(Path.of(arguments[0]), new CalibrationPage().text());
    System.out.println("wrote " + arguments[0]);
  }

  String text() {
    return PAGE.formatted(table(Experiments.queues()), table(Experiments.balancers()), ranking());
  }

  private String table(List<Experiment> experiments) {
    StringBuilder table =
        new StringBuilder(
            "| system | what | formula | theory | measured | difference | tolerance |\n|---|---|---|--:|--:|--:|--:|\n");
    for (Experiment experiment : experiments) {
      for (Experiment.Prediction each : experiment.predictions()) {
        Estimate measured = estimate(experiment, each.measure());
        table.append(
            String.format(
                Locale.ROOT,
                "| %s | %s | %s | %.4f | %s | %+.4f | %.3f |\n",
                experiment,
                each.what(),
                each.formula(),
                each.expected(),
                words(measured),
                measured.mean() - each.expected(),
                each.tolerance()));
      }
    }
    return table.toString();
  }

  private String ranking() {
    return Experiments.ranking(0.9).stream()
        .map(policy ->
            "| " + policy + " | " + words(estimate(policy, Experiments::meanTime)) + " |\n")
        .collect(Collectors.joining("", "| system | mean time |\n|---|--:|\n", ""));
  }

  private Estimate estimate(Experiment experiment, ToDoubleFunction<RunResult> measure) {
    return Estimate.of(runs.computeIfAbsent(experiment.rig(), Rig::run), measure);
  }

  private static String words(Estimate estimate) {
    return String.format(Locale.ROOT, "%.4f ± %.4f", estimate.mean(), estimate.margin());
  }
}
