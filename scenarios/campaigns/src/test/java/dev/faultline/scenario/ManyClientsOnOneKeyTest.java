package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Linearizability;
import dev.faultline.check.Linearizability.Report;
import dev.faultline.check.LinearizabilityValidation;
import dev.faultline.check.Verdict;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.service.KvModel;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.Simulation;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories of Raft that offer a checker many orders are decided with a few steps for each. */
@Tag("system")
class ManyClientsOnOneKeyTest {
  private static final String CALM =
      """
      system: { protocol: raft, nodes: 3 }
      workload: { service: kv, clients: 64, rate: 4000/s, keys: { count: 1 } }
      duration: 1s
      """;

  private static final String STORMY =
      """
      system: { protocol: raft, nodes: 3 }
      workload:
        service: kv
        clients: 64
        keys: { count: 1 }
        mix: { put: 50%, get: 40%, cas: 10% }
        timeout: 200ms
      duration: 20s
      faults:
        - { every: 4s, from: 3s, for: 3s, partition: ring }
        - { every: 4s, from: 2s, for: 3s, crash: { target: majority } }
      """;

  private static final String LONG =
      """
      system: { protocol: raft, nodes: 5 }
      workload: { service: kv, clients: 10, rate: 200/s, keys: { count: 16 } }
      duration: 300s
      """;

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
  @DisplayName("appends of many clients at the same time")
  void concurrentAppends(long seed) {
    assertDecided(CALM, seed, 3_000);
  }

  @Test
  @DisplayName("operations of unknown outcome, again and again")
  void unknownOutcomes() {
    assertDecided(STORMY, 1, 30_000);
  }

  @Test
  @DisplayName("a long run")
  void longRun() {
    assertDecided(LONG, 1, 50_000);
  }

  private static void assertDecided(String scenario, long seed, int operations) {
    RunResult result = run(scenario, seed, new Linearizability<>(new KvModel()));
    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    Report report = new Linearizability<>(new KvModel()).check(result.history());
    assertThat(report.operations()).isGreaterThan(operations);
    assertThat(report.steps()).isLessThan(4 * report.operations());
  }

  @Test
  @DisplayName("a run whose check gave up is undecided")
  void gaveUp() {
    RunResult result = run(CALM, 1, new Linearizability<>(new KvModel(), 100, 1_000_000));
    assertThat(result.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(result.violations()).isEmpty();
    assertThat(result.checks())
        .filteredOn(check -> check.name().equals(LinearizabilityValidation.NAME))
        .singleElement()
        .extracting(CheckResult::verdict)
        .isEqualTo(Verdict.UNDECIDED);
  }

  private static RunResult run(String scenario, long seed, Linearizability<?, ?, ?> judge) {
    Protocols protocols = Protocols.installed();
    PreparedRun run =
        new ScenarioLoader(protocols)
            .parse(scenario, "scenario.yaml", List.of())
            .withSeed(seed)
            .prepare(protocols);
    Options options =
        Options.DEFAULT.checking(
            Optional.of(List.of()), List.of(new LinearizabilityValidation(judge)));
    return new Simulation(run.deployment(), run.settings(), options).run();
  }
}
