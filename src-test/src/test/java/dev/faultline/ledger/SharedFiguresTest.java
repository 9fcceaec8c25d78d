package dev.faultline.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** More faults overlap than reruns can separate. */
@Tag("system")
class SharedFiguresTest {
  private static final String SCENARIO =
      """
      duration: 42s
      system: { protocol: balancer, nodes: { servers: 2, balancers: 0 } }
      workload: { clients: 2, rate: 50/s, work: 5ms, timeout: 200ms }
      """;

  private static final String CRASH = "{ every: 5s, for: 1s, crash: { target: servers } }";
  private static final String LONG_CRASH = "{ at: 35500ms, for: 3s, crash: { target: servers } }";
  private static final String JUMP = "{ every: 5s, clock: { target: s1, jump: 1ms } }";
  private static final String DELAY = "{ every: 5s, for: 2s, delay: { by: 1us } }";

  private static List<JsonNode> faults(String... faults) {
    return Run.of(SCENARIO, "faults=" + List.of(faults))
        .json()
        .path("faults")
        .valueStream()
        .toList();
  }

  private static List<String> figures(List<JsonNode> faults, String kind) {
    return faults.stream()
        .filter(fault -> fault.path("kind").asString().equals(kind))
        .map(fault ->
            String.join(
                " ",
                fault.path("lost").toString(),
                fault.path("outages").toString(),
                fault.path("recoverMillis").toString(),
                "shared: " + fault.has("shared")))
        .toList();
  }

  @Test
  void aFaultThatNeverActedIsChargedNothingAndChangesNoFigure() {
    List<String> alone = figures(faults(CRASH), "crash");

    for (List<JsonNode> together : List.of(faults(JUMP, CRASH), faults(CRASH, JUMP))) {
      assertThat(figures(together, "clock"))
          .hasSize(alone.size())
          .containsOnly("0 [] null shared: false");
      assertThat(figures(together, "crash")).isEqualTo(alone);
    }
  }

  @Test
  void aHarmlessFaultHasNoFiguresUnlessTheyAreMarkedAsShared() {
    for (List<JsonNode> together : List.of(faults(DELAY, CRASH), faults(CRASH, DELAY))) {
      assertThat(figures(together, "delay"))
          .startsWith("0 [] null shared: false")
          .allMatch(each -> each.startsWith("0 [] null") || each.endsWith("shared: true"));
      assertThat(figures(together, "crash").getFirst()).endsWith("shared: false");
      assertThat(figures(together, "crash").getLast()).endsWith("shared: true");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ every: 5s, from: 3030ms, for: 1s, delay: { by: 1us } }",
        "{ every: 5s, from: 3030ms, for: 10ms, delay: { by: 1us } }, { every: 5s, from: 3050ms, for: 1s, delay: { by: 2us } }"
      })
  void soAreTheFiguresOfFaultsThatFollowEachOtherAtOnce(String harmless) {
    String scenario =
        """
        duration: 42s
        system: { protocol: raft, nodes: 3 }
        workload: { clients: 4, rate: 50/s, timeout: 100ms, open: unlimited }
        faults: [{ every: 5s, from: 3s, for: 20ms, crash: { target: all } }, %s]
        """
            .formatted(harmless);

    List<JsonNode> faults = Run.of(scenario).json().path("faults").valueStream().toList();

    assertThat(faults.getLast().has("shared")).isTrue();
    assertThat(faults)
        .filteredOn(fault -> !fault.has("shared"))
        .isNotEmpty()
        .allMatch(fault ->
            (fault.path("recoverMillis").asLong() > 100)
                == (fault.path("fromMillis").asLong() % 1000 == 0));
  }

  @Test
  void aGateAddsUpFaultsWithoutARecoveryBetweenThem() {
    Run run =
        Run.of(
            SCENARIO,
            "faults=" + List.of(DELAY, CRASH, LONG_CRASH),
            "checks=[{ requestsLost: '< 2' }]");

    assertThat(run.completed().result().violations().getFirst().message())
        .contains("the faults that began in 35s..35.5s without a recovery between them");
  }
}
