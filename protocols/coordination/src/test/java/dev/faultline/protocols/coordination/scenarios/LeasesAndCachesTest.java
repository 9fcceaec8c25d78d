package dev.faultline.protocols.coordination.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.InlineTestScenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ends of the ranges of times to live, leases and trees. */
class LeasesAndCachesTest {
  private static final InlineTestScenario REGISTRY =
      new InlineTestScenario(
          """
          duration: 5s
          system: { protocol: discovery, config: { ttl: 0s } }
          workload: { service: endpoints, clients: 4, rate: 50/s, mix: { resolve: 100% }, timeout: 500ms }
          measure: { from: 1s }
          faults:
            - { at: 2s, for: 2s, crash: { target: i1 } }
          """);

  private static final InlineTestScenario LOCK =
      new InlineTestScenario(
          """
          duration: 120s
          system: { protocol: redlock, nodes: 1, config: { lease: 10s } }
          workload: { service: locks, clients: 3, rate: 12/m, keys: { count: 1 }, work: 1s..14s, timeout: 40s }
          """);

  @Test
  void withoutACacheEachOperationAsksTheRegistry() {
    RunResult result = REGISTRY.run();

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(result.availability().share()).isGreaterThan(0.99);
    assertThat(InlineTestScenario.medianMillis(result)).isBetween(4.0, 6.0);
  }

  @Test
  void aClientThatCachesAllTheSameIsCaught() {
    assertThat(REGISTRY.run("system.flaw=D20").violations())
        .extracting(Violation::check)
        .contains("discovery/endpoints-expire");
  }

  @Test
  void aTimeToLiveThatNoAnswerCanMeetIsRefused() {
    assertThatThrownBy(() -> REGISTRY.load("system.config.ttl=3ms"))
        .hasMessageContaining(
            "3ms expires before the registry can answer; expected more than the time of a lookup, 4ms, or 0s for no cache");
    assertThat(REGISTRY.run("system.config.ttl=5ms").verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void workThatDoesNotFitIntoTheLeaseIsReported() {
    assertThat(LOCK.warnings())
        .singleElement()
        .asString()
        .startsWith("lease: 50% of the critical sections take 7.5s or more");
    assertThat(LOCK.warnings("workload.work=7s")).isEmpty();
    assertThat(LOCK.run().violations()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"redlock", "file-lock"})
  void aHolderThatBeginsSuchWorkMeetsTheNext(String protocol) {
    RunResult result =
        LOCK.run(
            "system.protocol=" + protocol, "system.config.longWork=begin", "workload.work=12s");

    assertThat(result.violations())
        .extracting(Violation::check)
        .contains(protocol + "/mutual-exclusion");
  }
}
