package dev.faultline.protocols.balancer.scenarios;

import static dev.faultline.protocols.balancer.scenarios.Runs.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.testkit.scenario.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WarningsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          weights: { s1: 10 }                         | weights | weighted-round-robin | policy: weighted-round-robin
          policy: least-requests, activeRequestBias: 2 | activeRequestBias | weights | weights: { s1: 2 }
          choices: 3                                  | choices | p2c | policy: p2c
          failurePenalty: 1s                          | failurePenalty | peak-ewma | policy: peak-ewma
          reportPeriod: 2s                            | reportPeriod | join-idle-queue | policy: join-idle-queue
          reportDelay: 2s                             | reportDelay | least-loaded | policy: least-loaded
          hashing: { tableSize: 251 }                 | hashing.tableSize | maglev | policy: maglev
          coldSpeed: 50%                              | coldSpeed | coldStart | coldStart: 1s
          errorTime: 5ms                              | errorTime | errors | errors: { s1: 1% }
          probeErrors: { s1: 5% }                     | probeErrors | health.check | health: { check: {} }
          routing: { overprovisioning: 2 }            | routing.overprovisioning | health.check | health: { check: {} }
          balancers: { deadlineMargin: 1ms }          | balancers.deadlineMargin | drop-expired | queuePolicy: drop-expired
          balancers: { hedging: {} }                  | balancers.hedging | attemptWork | attemptWork: 1ms..9ms
          errors: { s1: 100% }, health: { check: {} } | health.check | probeErrors | probeErrors: { s1: 100% }
          """)
  void aWarningNamesWhatTheSettingNeeds(String config, String setting, String needs, String cure) {
    assertThat(warnings("calm", "system.config={ " + config + " }"))
        .singleElement()
        .asString()
        .startsWith(setting)
        .contains(needs);
    assertThat(warnings("calm", "system.config={ " + config + ", " + cure + " }"))
        .filteredOn(text -> !text.contains("as Envoy does")) // a note, not a warning
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          health: { panicThreshold: 10% }                  | health.panicThreshold
          health: { outliers: { maxShare: 0% } }           | health.outliers
          health: { outliers: { successRate: { minimumHosts: 6 } } } | health.outliers.successRate
          routing: { zoneAware: true }                     | routing.zoneAware
          routing: { nearestRegion: true }                 | routing.nearestRegion
          routing: { spillAt: 3 }                          | routing.spillAt
          routing: { subset: 5 }                           | routing.subset
          routing: { zoneMinHosts: 6 }                     | routing.zoneMinHosts
          clients: { budget: {} }                          | clients.budget
          clients: { throttle: {} }                        | clients.throttle
          clients: { attemptTimeout: 1h }                  | clients.attemptTimeout
          clients: { retries: { host: any } }              | clients.retries.host
          clients: { retries: { attempts: 1, on: [error] } } | clients.retries
          queue: 0, queuePolicy: lifo                      | queuePolicy
          shedding: { background: 2 }                      | shedding.background
          queue: 5, shedding: { normal: 5 }                | shedding.normal
          bytes: {}                                        | bytes
          """)
  void aSettingWithoutEffectGetsOne(String config, String setting) {
    assertThat(warnings("calm", "system.config={ " + config + " }"))
        .singleElement()
        .asString()
        .startsWith(setting)
        .contains(" has no effect: it needs ");
  }

  @ParameterizedTest
  @CsvSource({"5, 0", "6, 1"})
  void zoneAwareRoutingNeedsItsMinimumOfHosts(int minimum, int warnings) {
    assertThat(
            warnings(
                "calm",
                "network.zones={ a: [s1..s3, b1], b: [s4, s5] }",
                "system.config.routing={ zoneAware: true, zoneMinHosts: " + minimum + " }"))
        .filteredOn(warning -> warning.contains("as many servers as routing.zoneMinHosts"))
        .hasSize(warnings);
  }

  @ParameterizedTest
  @CsvSource({"999ms, 0", "1s, 1"})
  void anAttemptTimeoutHasToBeBelowTheDeadline(String timeout, int warnings) {
    assertThat(
            warnings(
                "calm", "workload.timeout=1s", "system.config.clients.attemptTimeout=" + timeout))
        .hasSize(warnings);
  }

  @Test
  void aConnectTimeoutThatReachesTheDeadlinePreventsRetries() {
    String timeout = "system.config.clients.connectTimeout=";

    assertThat(warnings("calm", "workload.timeout=1s", timeout + "999ms")).isEmpty();
    assertThat(warnings("calm", "workload.timeout=1s", timeout + "1s"))
        .singleElement()
        .asString()
        .contains("cannot connect waits until the request's deadline of 1s");
  }

  @Test
  void healthAloneWatchesNothing() {
    assertThat(warnings("calm", "system.config.health=true"))
        .singleElement()
        .asString()
        .contains("without 'check'");
  }

  @Test
  void whatIsSwitchedOffGetsNone() {
    String config =
        "{ routing: { zoneAware: false, subset: unlimited }, clients: { budget: false }, bytes: false, weights: { s1: 0 } }";

    assertThat(warnings("calm", "system.config=" + config)).isEmpty();
  }

  @Test
  void theLibraryHasNone() throws IOException {
    try (Stream<Path> files = Files.list(Scenarios.file("balancer/calm").getParent())) {
      assertThat(files.map(file -> file.getFileName().toString().replace(".yaml", "")))
          .allSatisfy(story -> assertThat(warnings(story)).isEmpty());
    }
  }
}
