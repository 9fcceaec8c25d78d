package dev.faultline.protocols.balancer.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A message takes 1ms, the work of a request 100ms, and a client waits 5s. */
class ConnectTimeoutTest {
  private static final String CONNECT = "clients: { connectTimeout: 50ms }";
  private static final String CUT = "partition: [[c1], [s1]]";

  private static RunResult run(String nodes, String config, String faults, int... startMillis) {
    return run(nodes, config, faults, "{ latency: 1ms }", startMillis);
  }

  private static RunResult run(
      String nodes, String config, String faults, String network, int... startMillis) {
    RunResult result =
        Runs.run(
            "calm",
            "system={ protocol: balancer, nodes: { %s }, config: { workers: 9, %s } }"
                .formatted(nodes, config),
            "network=" + network,
            "workload={ clients: 1, timeout: 5s }",
            "duration=20s",
            "history=full",
            "recovery=false",
            "checks=[balancer]",
            "faults=[" + faults + "]",
            IntStream.of(startMillis)
                .mapToObj("{ at: %dms, client: c1, request: { work: 100ms } }"::formatted)
                .collect(Collectors.joining(", ", "operations=[", "]")));
    assertThat(result.violations()).isEmpty();
    return result;
  }

  private static List<String> endings(RunResult result) {
    return result.history().stream()
        .map(each ->
            each.outcome().getClass().getSimpleName()
                + " after "
                + (each.completed() - each.intended()) / 1_000_000)
        .toList();
  }

  private static List<String> direct(String config, String faults, int... startMillis) {
    return endings(run("servers: 1, balancers: 0", config, faults, startMillis));
  }

  @Test
  void onlyAnAttemptWithoutAnIdleConnectionTakesAnExtraRoundTrip() {
    assertThat(direct(CONNECT, "", 10, 200, 210, 400, 410))
        .containsExactly(
            "Ok after 104", "Ok after 102", "Ok after 104", "Ok after 102", "Ok after 102");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          crash: { target: s1 }                       | Failed after 50
          partition: [[c1], [s1]]                     | Failed after 50
          partition: { oneWay: { from: s1, to: c1 } } | Failed after 50
          kill: { target: s1 }                        | Failed after 2
          pause: { target: s1 }                       | Ok after 1092
          slow: { target: s1, by: 200ms }             | Ok after 504
          """)
  void onlyAServerThatCannotBeReachedTimesOut(String fault, String ending) {
    String faults = "{ at: 1ms, for: 1s, " + fault + " }";
    for (String tcp : List.of("", ", tcp: true")) {
      String network = "{ latency: 1ms" + tcp + " }";
      assertThat(endings(run("servers: 1, balancers: 0", CONNECT, faults, network, 10)))
          .as(network)
          .containsExactly(ending);
    }
  }

  @Test
  void aServerThatShutsDownRefusesNewConnections() {
    assertThat(direct(CONNECT, "{ at: 20ms, for: 1s, stop: { target: s1 } }", 10, 30))
        .containsExactly("Ok after 104", "Failed after 2");
  }

  @Test
  void aRefusedCopyOfTheHandshakeDoesNotFailARequestThatWasSent() {
    String faults =
        "{ at: 1ms, duplicate: { message: Connect, count: 1, after: 30ms } },"
            + " { at: 20ms, for: 1s, stop: { target: s1 } }";

    assertThat(direct(CONNECT, faults, 10)).containsExactly("Ok after 104");
  }

  @Test
  void aRequestOnAnOldConnectionMayHaveBeenExecutedAndItsTimeoutClosesThatConnection() {
    String config = "clients: { connectTimeout: 50ms, attemptTimeout: 300ms }";

    assertThat(direct(config, "{ at: 200ms, for: 2s, " + CUT + " }", 10, 300, 700))
        .containsExactly("Ok after 104", "Unknown after 300", "Failed after 50");
  }

  @Test
  void aResetClosesTheIdleConnections() {
    assertThat(direct(CONNECT, "{ at: 200ms, for: 50ms, kill: { target: s1 } }", 10, 300))
        .containsExactly("Ok after 104", "Ok after 104");
  }

  @Test
  void aResetDuringTheHandshakeIsACertainFailure() {
    String faults =
        "{ at: 1ms, for: 15ms, " + CUT + " }, { at: 20ms, for: 1s, kill: { target: s1 } }";

    assertThat(direct(CONNECT, faults, 10)).containsExactly("Failed after 11");
  }

  @ParameterizedTest
  @CsvSource({
    "4s, 500ms, Ok after 1104",
    "4s, 1500ms, Ok after 3104",
    "4s, 3500ms, Failed after 4000",
    "9s, 6s, Unknown after 5000"
  })
  void aLostHandshakeIsRepeatedAndTheAttemptTimeoutStartsAfterIt(
      String timeout, String partition, String ending) {
    String config = "clients: { connectTimeout: " + timeout + ", attemptTimeout: 200ms }";

    assertThat(direct(config, "{ at: 1ms, for: " + partition + ", " + CUT + " }", 10))
        .containsExactly(ending);
  }

  @ParameterizedTest
  @CsvSource({"crash, Ok after 156", "pause, Unknown after 304"})
  void aRequestThatIsNotIdempotentIsRetriedOnlyIfItWasNotSent(String fault, String ending) {
    String config =
        "policy: weighted-round-robin, balancers: { connectTimeout: 50ms, attemptTimeout: 300ms, retries: { on: [refused], backoff: 0s } }";
    String faults = "{ at: 1ms, for: 1s, " + fault + ": { target: s1 } }";

    assertThat(endings(run("servers: 2, balancers: 1", config, faults, 10)))
        .containsExactly(ending);
  }

  @Test
  void aHedgeCancelsAnAttemptThatStillConnects() {
    String config =
        "policy: weighted-round-robin, clients: { connectTimeout: 500ms, hedging: { after: 10ms } }, health: { passive: true }";
    String faults = "{ at: 1ms, for: 200ms, crash: { target: s1 } }";

    // Had s1 been excluded, the second request would reuse the connection to s2.
    assertThat(endings(run("servers: 2, balancers: 0", config, faults, 10, 1000)))
        .containsExactly("Ok after 114", "Ok after 104");
  }

  @Test
  void aClientConnectsToABalancer() {
    String faults = "{ at: 1ms, for: 100ms, crash: { target: b1 } }";
    RunResult result = run("servers: 1, balancers: 1", CONNECT, faults, 10, 200);

    assertThat(endings(result)).containsExactly("Failed after 50", "Ok after 106");
    assertThat(result.traffic().serviceLevels().failures(0, Long.MAX_VALUE))
        .map(losses -> losses.reason().error().orElseThrow())
        .containsExactly("connect failure");
  }

  @ParameterizedTest
  @CsvSource({"false, 3", "{ passive: true }, 1", "{ outliers: { consecutiveErrors: 2 } }, 2"})
  void itCountsAsAFailureOfTheServer(String health, int failures) {
    String config =
        "policy: weighted-round-robin, balancers: { connectTimeout: 50ms }, health: " + health;
    String faults = "{ at: 1ms, for: 5s, crash: { target: s1 } }";

    assertThat(
            endings(run("servers: 2, balancers: 1", config, faults, 10, 200, 400, 600, 800, 1000)))
        .filteredOn("Failed after 52"::equals)
        .hasSize(failures);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "connectTimeout: 1s",
        "balancers: { proxy_connect_timeout: 1s }",
        "balancers: { connect_timeout: 1s }"
      })
  void aKeyOfAnotherNameOrPlaceLeadsToTheSetting(String config) {
    assertThatThrownBy(() -> run("servers: 1, balancers: 1", config, "", 10))
        .hasMessageMatching(".*(set |set balancers\\.|did you mean ')connectTimeout.*");
  }
}
