package dev.faultline.benchmark;

import dev.faultline.check.Verdict;
import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Prints what a call between services costs, beside a request through {@code balancer} with as many
 * servers as there are pods, and how time and memory grow with the size of the system. Setting up
 * and all checks count. Ten small systems that run in turns show what the CPU cache alone adds:
 * they do exactly ten times the work on ten times the memory.
 */
public final class ServicesBenchmark {
  private static final Path BALANCER = Path.of("scenarios/library/balancer/hundred-servers.yaml");
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final int CALLS = 1_000_000;
  private static final int SECONDS = 60;
  private static final int LAYERS = 5;

  /** One call from the ingress, and a binary tree over the first four layers. */
  private static final int CALLS_PER_REQUEST = 1 + 2 + 4 + 4 + 4;

  private ServicesBenchmark() {}

  public static void main(String[] arguments) {
    Scenario graph = graph(50, 20);
    double[][] nanos =
        Meter.interleaved(1, 5, requests(100), calls(oneService()), requests(1000), calls(graph));
    Meter.print("a request, 100 servers", Meter.median(nanos[0]), "ns");
    Meter.print("a call, 50 services, 1 000 pods", Meter.median(nanos[3]), "ns");
    Meter.printRatio("one service / 100 servers", nanos[1], nanos[0]);
    Meter.printRatio("50 services / 1 000 servers", nanos[3], nanos[2]);
    Meter.printRatio("50 services / 100 servers", nanos[3], nanos[0]);
    Cost base = cost(graph, 1);
    Meter.print("live heap, 50 services", base.megabytes(), "MB");
    printGrowth("ten systems in turns", cost(graph, 10), base);
    printGrowth("500 services", cost(graph(500, 20), 1), base);
    printGrowth("200 replicas", cost(graph(50, 200), 1), base);
  }

  private record Cost(long cpuNanos, double megabytes) {}

  private static void printGrowth(String what, Cost large, Cost base) {
    Meter.print("time, " + what, (double) large.cpuNanos() / (double) base.cpuNanos(), "times");
    Meter.print("live heap, " + what, large.megabytes() / base.megabytes(), "times");
  }

  /** Measures the fault phase, and the heap that the runs hold at its end. */
  private static Cost cost(Scenario scenario, int systems) {
    double megabytesBefore = Meter.liveMegabytes();
    long start = Meter.cpuNanos();
    List<Simulation> simulations =
        IntStream.rangeClosed(1, systems)
            .mapToObj(seed -> RaftBenchmark.simulation(scenario.withSeed(seed).prepare(PROTOCOLS)))
            .toList();
    for (long millis = 1; millis <= scenario.duration().toMillis(); millis++) {
      for (Simulation simulation : simulations) {
        simulation.runUntil(Duration.ofMillis(millis));
      }
    }
    Cost cost = new Cost(Meter.cpuNanos() - start, Meter.liveMegabytes() - megabytesBefore);
    Reference.reachabilityFence(simulations);
    return cost;
  }

  private static LongSupplier requests(int servers) {
    Scenario scenario =
        new ScenarioLoader(PROTOCOLS)
            .load(
                BALANCER,
                List.of(
                    "system.nodes=" + servers,
                    "workload.rate=" + 9 * servers + "/s",
                    "measure.from=0s",
                    "duration=" + CALLS / (9 * servers) + "s"));
    return () -> run(scenario).traffic().outcomes().total();
  }

  private static LongSupplier calls(Scenario scenario) {
    return () ->
        CallGraphFigures.of(run(scenario).readings()).orElseThrow().edges().stream()
            .mapToLong(edge -> edge.calls().calls())
            .sum();
  }

  private static RunResult run(Scenario scenario) {
    RunResult result = RaftBenchmark.simulation(scenario.prepare(PROTOCOLS)).run();
    if (result.verdict() != Verdict.PASS) {
      throw new IllegalStateException("the run did not pass: " + result.violations());
    }
    return result;
  }

  private static Scenario oneService() {
    return scenario(100, CALLS / SECONDS, "api: { replicas: 100, readinessProbe: true }");
  }

  /** Services in layers, each of which calls one or two of the next; 1 000 calls per pod. */
  private static Scenario graph(int services, int replicas) {
    int width = services / LAYERS;
    StringJoiner declarations = new StringJoiner(", ");
    for (int i = 0; i < services; i++) {
      int layer = i / width;
      String next = "s" + (i + width);
      String neighbour = "s" + ((layer + 1) * width + (i + 1) % width);
      String callees = layer < 2 ? next + ", " + neighbour : layer < LAYERS - 1 ? next : "";
      declarations.add(
          String.format(
              Locale.ROOT,
              "s%d: { replicas: %d, readinessProbe: true, endpoints: { e: { calls: [%s] } } }",
              i,
              replicas,
              callees));
    }
    int pods = services * replicas;
    return scenario(
        pods, CALLS / 1000 * pods / SECONDS / CALLS_PER_REQUEST, declarations.toString());
  }

  private static Scenario scenario(int pods, int rate, String services) {
    String yaml =
        String.format(
            Locale.ROOT,
            """
            duration: %ds
            recovery: false
            workload: { clients: 4, rate: %d/s }
            system: { protocol: services, nodes: %d, config: { services: { %s } } }
            """,
            SECONDS,
            rate,
            Math.max(10, pods / 20),
            services);
    return new ScenarioLoader(PROTOCOLS).parse(yaml, "benchmark", List.of());
  }
}
