package dev.faultline.reality;

import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.history.Outcome;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Plays a story on the simulator. */
final class SimulatedRun {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final int SEEDS = 5;

  private SimulatedRun() {}

  /** The mean of a few seeds, which differ in the policy's draws alone. */
  static Figures of(Story story, Method method) {
    String yaml =
        """
        name: reality
        duration: %ds
        system:
          protocol: balancer
          nodes: { servers: %d, balancers: 1 }
          config: { policy: %s, health: %s }
        network: { latency: 100us }
        workload: { clients: 1, open: unlimited, timeout: %dms }
        history: full
        faults: [%s]
        operations:
        %s
        """
            .formatted(
                Story.LENGTH.toSeconds(),
                story.servers(),
                method.policy,
                story.passive() ? "{ passive: { maxFails: 3, failTimeout: 2s } }" : "false",
                Story.TIMEOUT.toMillis(),
                story.fault(),
                story.requests().stream()
                    .map(each ->
                        "  - { at: %dus, client: c1, request: { work: %dus } }"
                            .formatted(each.dueMicros(), each.workMicros()))
                    .collect(Collectors.joining("\n")));
    ScenarioLoader loader = new ScenarioLoader(PROTOCOLS);
    return Figures.mean(
        IntStream.rangeClosed(1, SEEDS)
            .mapToObj(seed -> of(loader.parse(yaml, "reality.yaml", List.of("seed=" + seed))))
            .toList());
  }

  private static Figures of(Scenario scenario) {
    return Figures.of(
        new Execution(scenario, PROTOCOLS, false)
            .run(Progress.NONE).result().history().stream()
                .filter(operation -> operation.intended() < Story.LENGTH.toNanos())
                .map(operation ->
                    operation.outcome() instanceof Outcome.Ok<?>
                        ? (operation.completed() - operation.intended()) / 1e6
                        : Double.NaN)
                .toList());
  }
}
