package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run of {@code services} depends on its scenario and its seed alone. */
class ServicesDeterminismTest {

  private static final String BAD_DAY =
      """
      duration: 90s
      system:
        protocol: services
        nodes: 4
        config:
          services:
            api:
              replicas: 3
              resources: { limits: { cpu: 200m } }
              readinessProbe: { periodSeconds: 2 }
              livenessProbe: { periodSeconds: 2 }
              autoscaler: { maxReplicas: 5, cpuUtilization: 20 }
              endpoints:
                get:
                  cpu: { exponential: { mean: 10ms } }
                  calls: [{ parallel: [{ call: cache, optional: true }, { call: db, probability: 50% }] }]
              edges: { db: { timeout: 1s, connections: 2, retries: { attempts: 2 } } }
            cache: { replicas: 2, cache: { ttl: 5s, coalescing: true } }
            db: { replicas: 2, database: { failover: 5s } }
          monitoring: { slo: 99%, scrape_interval: 5s, evaluation_interval: 5s }
      workload: { clients: 2, rate: 15/s, timeout: 2s }
      faults:
        - { at: 5s, for: 10s, errors: { target: { random: 1, of: api }, share: 50% } }
        - { at: 10s, rollout: { target: api } }
        - { at: 20s, for: 20s, drain: { target: h2 } }
        - { at: 30s, for: 10s, pause: { target: { random: 1, of: api } } }
        - { at: 45s, for: 10s, crash: { target: h1 } }
        - { at: 60s, for: 10s, rollout: { target: cache, crashAfter: 1s } }
      """;

  private static RunResult run(String... overrides) {
    return ObservedRun.of(BAD_DAY, overrides).result();
  }

  @Test
  void theSeedDecidesTheRun() {
    RunResult first = run("seed=1");
    RunResult again = run("seed=1");

    assertThat(again.fingerprint()).isEqualTo(first.fingerprint());
    assertThat(CallGraphFigures.of(again.readings()))
        .isEqualTo(CallGraphFigures.of(first.readings()));
    assertThat(run("seed=2").fingerprint()).isNotEqualTo(first.fingerprint());
  }

  @Test
  void tracingDoesNotChangeTheRun() {
    RunResult untraced = run("system.config.traceSampling=0%");
    RunResult traced = run("system.config.traceSampling=100%");

    assertThat(CallGraphFigures.of(untraced.readings()).orElseThrow().traces()).isEmpty();
    assertThat(CallGraphFigures.of(traced.readings()).orElseThrow().traces()).isNotEmpty();
    assertThat(traced.fingerprint()).isEqualTo(untraced.fingerprint());
    assertThat(traced.events()).isEqualTo(untraced.events());
  }

  @Tag("system")
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void aRecordingReplaysFromItsText(int seed) {
    Scenario scenario = ObservedRun.scenario(BAD_DAY).withSeed(seed);
    RunResult original = new ObservedRun(scenario).result();

    String text =
        new ScenarioWriter(Scenarios.PROTOCOLS)
            .print(scenario.recording(original, "1.0.0"), Optional.empty());

    assertThat(ObservedRun.of(text).result().fingerprint()).isEqualTo(original.fingerprint());
  }
}
