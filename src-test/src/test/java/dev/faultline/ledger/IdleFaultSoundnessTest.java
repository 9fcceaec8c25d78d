package dev.faultline.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A fault that never acted is charged nothing, so the run must be the same without it. */
@Tag("system")
class IdleFaultSoundnessTest {
  private static final int SEEDS = Integer.getInteger("faultline.idle.seeds", 6);
  private static final Path LIBRARY =
      Path.of(System.getProperty("faultline.root", ".."), "scenarios/library");

  @ParameterizedTest
  @ValueSource(strings = {"raft", "paxos", "two-phase-commit", "saga", "balancer", "services"})
  void clientsSeeTheSameWithoutIt(String protocol) {
    Scenario base =
        new ScenarioLoader(Run.PROTOCOLS).load(LIBRARY.resolve(protocol + "/calm.yaml"), List.of());
    Swarm swarm = new Swarm(Run.PROTOCOLS);
    int compared = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      Scenario scenario = swarm.scenario(base, seed).keeping(Retention.FULL);
      RunResult with = run(scenario);
      Set<String> idle =
          with.faults().stream()
              .filter(fault -> fault.skipped().isEmpty() && !fault.hasActed())
              // TCP discards a duplicate, but its rule can keep a message from another fault's
              // rule.
              .filter(fault -> !fault.kind().word().equals("duplicate"))
              .map(FaultSpan::id)
              .collect(Collectors.toSet());
      if (!idle.isEmpty()) {
        Scenario recording = scenario.recording(with, "");
        RunResult without =
            run(
                recording.edited(draft ->
                    draft.faults =
                        recording.faults().stream()
                            .filter(fault -> !idle.contains(fault.id()))
                            .toList()));
        assertThat(inFaultPhase(without))
            .as(
                "seed %d without %s",
                seed,
                with.faults().stream()
                    .filter(fault -> idle.contains(fault.id()))
                    .map(FaultSpan::title)
                    .toList())
            .isEqualTo(inFaultPhase(with));
        compared++;
      }
    }
    assertThat(compared).isPositive();
  }

  private static RunResult run(Scenario scenario) {
    return new Execution(scenario, Run.PROTOCOLS, /* keepGoing= */ true)
        .run(Progress.NONE)
        .result();
  }

  private static List<Operation> inFaultPhase(RunResult result) {
    return result.history().stream()
        .filter(operation -> operation.completed() < result.duration())
        .toList();
  }

  @Test
  void aFaultOnAServiceThatNobodyCallsHasActedIfItCausesLosses() {
    String scenario =
        """
        duration: 70s
        system:
          protocol: services
          nodes: 1
          config:
            services:
              api:
                replicas: 1
                resources: { requests: { cpu: 1 } }
                autoscaler: { minReplicas: 1, maxReplicas: 2, cpuUtilization: 50 }
                threads: 1
                queue: 5
                endpoints: { order: { cpu: 10ms } }
              batch: { replicas: 1, readinessProbe: {}, resources: { requests: { cpu: 1400m } } }
            ingress: { routes: { api/order: 100% } }
        workload: { clients: 2, rate: 110/s, timeout: 2s }
        faults: [{ at: 1s, for: 60s, rollout: { target: batch, neverReady: true } }]
        """;

    // The rollout's pod takes the room that the autoscaler needs.
    JsonNode crowded = Run.of(scenario).json();
    assertThat(crowded.at("/faults/0/lost").asLong()).isGreaterThan(500);
    assertThat(crowded.path("idleFaults")).isEmpty();
    assertThat(Run.of(scenario, "workload.rate=10/s", "duration=10s").json().path("idleFaults"))
        .hasSize(1);
  }
}
