package dev.faultline.benchmark;

import dev.faultline.protocols.balancer.policy.StandardPolicy;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Prints what a request of the sweep of balancers costs with health checks and retries, beside one
 * without.
 */
public final class ResilienceBenchmark {
  private static final Path SCENARIO = Path.of("scenarios/library/balancer/hundred-servers.yaml");
  private static final List<String> RESILIENT =
      List.of(
          "system.config.health={ check: true, outliers: true }",
          "system.config.balancers={ retries: true, budget: true }");
  private static final int WARM_UP = 1;
  private static final int ROUNDS = 5;

  private ResilienceBenchmark() {}

  /** Arguments override settings of the side with checks and retries. */
  public static void main(String[] arguments) {
    Protocols protocols = Protocols.installed();
    List<Scenario> without = points(protocols, List.of());
    List<Scenario> with =
        points(protocols, Stream.concat(RESILIENT.stream(), Stream.of(arguments)).toList());
    double[][] nanos =
        Meter.interleaved(
            WARM_UP, ROUNDS, () -> requests(protocols, without), () -> requests(protocols, with));
    Meter.print("a request without", Meter.median(nanos[0]), "ns");
    Meter.print("with health checks and retries", Meter.median(nanos[1]), "ns");
    Meter.printRatio("with / without", nanos[1], nanos[0]);
  }

  /** The nine policies that need no keys, at five loads. */
  private static List<Scenario> points(Protocols protocols, List<String> settings) {
    List<Scenario> points = new ArrayList<>();
    for (StandardPolicy policy : StandardPolicy.values()) {
      for (int rate = 500; rate <= 900 && !policy.goesByKey(); rate += 100) {
        Stream<String> point =
            Stream.of(
                "duration=60s",
                "system.config.policy=" + policy.word(),
                "workload.rate=" + rate + "/s");
        points.add(
            new ScenarioLoader(protocols)
                .load(SCENARIO, Stream.concat(point, settings.stream()).toList()));
      }
    }
    return points;
  }

  private static long requests(Protocols protocols, List<Scenario> points) {
    return points.stream()
        .map(point -> RaftBenchmark.simulation(point.prepare(protocols)).run())
        .mapToLong(result -> result.traffic().outcomes().total())
        .sum();
  }
}
