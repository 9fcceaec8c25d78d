package dev.faultline.protocols.balancer.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.budget.TimeoutPrecheck;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BadSettingsTest {
  @ParameterizedTest
  @CsvSource({"clients, 50ms, 1", "clients, 200ms, 0", "balancers, 50ms, 1", "balancers, 70ms, 0"})
  void anAttemptTimeoutBelowTheRoundTripGetsAWarning(String who, String timeout, int warnings) {
    Protocols protocols = Protocols.installed();
    String setting = who + ".attemptTimeout";
    PreparedRun run =
        new ScenarioLoader(protocols)
            .load(
                Scenarios.file("balancer/calm"),
                List.of("network.latency=30ms", "system.config." + setting + "=" + timeout))
            .prepare(protocols);

    assertThat(TimeoutPrecheck.of(run.settings(), run.deployment()))
        .hasSize(warnings)
        .allMatch(warning -> warning.text().contains(setting));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          weights: { s1: 0, s2: 0 }                 | weights sum to 0
          weights: { s1: -1 }                       | weights.s1: expected 0 to 1000000, got -1
          weights: { b1: 2 }                        | weights.b1: expected a server, s1 to s2
          weights: { s1..s3: 2 }                    | weights: expected a range within s1 to s2
          weights: { s1..s2: 2, s2..s2: 3 }         | do not overlap, got s2 in two
          weights: { s1..s2: 0 }                    | weights sum to 0
          weights: { s2: -1, s1..s2: 1 }            | weights.s2: expected 0 to 1000000, got -1
          speeds: { s2: 0 }                         | speeds.s2: expected 0.001 to 1000
          policy: least-loaded, reportPeriod: 0s    | no server reports, but least-loaded
          policy: join-idle-queue, reportPeriod: 0s | no server reports, but join-idle-queue
          policy: least_request                     | 'least-requests'?
          policy: least-connections                 | mean 'least-requests'?
          policy: leastconn                         | mean 'least-requests'?
          policy: ROUND_ROBIN                       | mean 'weighted-round-robin', as in
          policy: RING_HASH                         | mean 'ring'
          policy: ip_hash                           | mean 'modulo'
          policy: random two least_conn             | mean 'random-two'?
          choices: 0                                | choices: expected 1 to 10000, got 0
          reportChoices: 0                          | reportChoices: expected 1 to 10000, got 0
          reportDelay: 25h                          | at most 24h
          """)
  void getOneLineWithTheirPlace(String config, String complaint) {
    String text = "system:\n  protocol: balancer\n  nodes: 2\n  config: { " + config + " }\n";

    assertThatThrownBy(
            () -> new ScenarioLoader(Protocols.installed()).parse(text, "bad", List.of()))
        .isInstanceOf(ScenarioException.class)
        .hasMessageStartingWith("bad:4:")
        .hasMessageContaining(complaint)
        .hasMessageNotContaining("\n");
  }
}
