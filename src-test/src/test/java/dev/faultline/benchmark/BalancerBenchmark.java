package dev.faultline.benchmark;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * Prints what a million requests through power of two over 100 servers cost, beside {@link
 * BalancerByHand}. Setting up and judging count.
 */
public final class BalancerBenchmark {
  private static final Path SCENARIO = Path.of("scenarios/library/balancer/hundred-servers.yaml");
  private static final long REQUESTS = 1_000_000;
  private static final int WARM_UP = 2;
  private static final int ROUNDS = 7;

  private BalancerBenchmark() {}

  public static void main(String[] arguments) {
    Protocols protocols = Protocols.installed();
    Scenario scenario =
        new ScenarioLoader(protocols)
            .load(SCENARIO, List.of("duration=" + Math.ceilDiv(REQUESTS, 900) + "s"));
    Supplier<RunResult> run = () -> RaftBenchmark.simulation(scenario.prepare(protocols)).run();
    double[][] nanos =
        Meter.interleaved(
            WARM_UP,
            ROUNDS,
            () -> new BalancerByHand().run(REQUESTS).count(),
            () -> run.get().traffic().outcomes().total());
    Meter.print("a request by hand", Meter.median(nanos[0]), "ns");
    Meter.print("a request with all checks", Meter.median(nanos[1]), "ns");
    Meter.printRatio("with all checks / by hand", nanos[1], nanos[0]);

    RunResult result = run.get();
    Meter.print("heap that there is", Runtime.getRuntime().maxMemory() / 1e6, "MB");
    Meter.print("heap in use after a run", Meter.liveMegabytes(), "MB");
    Meter.print(
        "events of a request", (double) result.events() / result.traffic().outcomes().total(), "");
    Meter.print("mean latency", result.traffic().latencies().mean() / 1e6, "ms");
    Meter.print("mean latency by hand", new BalancerByHand().run(REQUESTS).mean() / 1e6, "ms");
  }
}
