package dev.faultline.protocols.clocks.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.faultline.check.Sighting;
import dev.faultline.check.Verdict;
import dev.faultline.clock.NodeClock;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.clocks.ClockFact.Stamped;
import dev.faultline.protocols.clocks.HybridTime;
import dev.faultline.protocols.clocks.Timestamps;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LogicalClocksTest {

  /** A message takes exactly 4 ms from its timestamp to its receipt. */
  private static final String SCENARIO =
      """
      duration: 2s
      system: { protocol: logical-clocks, nodes: 2 }
      network: { latency: 3ms }
      disk: { sync: 1ms }
      workload: { clients: 5, rate: 100/s }
      """;

  private final List<Sighting> stamped = new ArrayList<>();

  private RunResult run(String... overrides) {
    Scenario scenario = Scenarios.parse(SCENARIO, overrides);
    return Scenarios.run(
        scenario,
        options ->
            options.observing((fact, node, time, event) -> {
              if (fact instanceof Stamped && time < scenario.duration().toNanos()) {
                stamped.add(new Sighting(fact, node, time, event));
              }
            }));
  }

  private static double figure(RunResult result, String key) {
    return result.measurements().value(key).flatMap(MetricValue::knownAmount).orElseThrow();
  }

  private static Timestamps timestamps(Sighting seen) {
    return ((Stamped) seen.fact()).timestamps();
  }

  @ParameterizedTest
  @CsvSource({"4ms, 0, 0", "5ms, 0.5, 1e6", "1s, 0.5, 996e6"})
  void wallClocksInvertMessagesOnceTheSkewExceedsTheDelay(String skew, double share, double lead) {
    RunResult result = run("faults=[{ at: 0s, clock: { target: n1, jump: " + skew + " } }]");

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(figure(result, "invertedMessages")).isCloseTo(share, withinPercentage(25));
    assertThat(figure(result, "maxHybridLead")).isEqualTo(lead);
  }

  @Test
  void wallTimestampsAreTheNodesClockRoundedDown() {
    run("system.config.resolution=1s");

    assertThat(stamped)
        .isNotEmpty()
        .allSatisfy(seen ->
            assertThat(HybridTime.instant(timestamps(seen).wallMicros()))
                .isEqualTo(NodeClock.EPOCH.plusNanos(seen.time()).truncatedTo(ChronoUnit.SECONDS)));
  }

  @Test
  void figuresCoverThePairsAfterTheWarmUp() {
    RunResult result = run("measure.from=1s", "recovery=false");
    List<List<Integer>> vectors =
        stamped.stream()
            .filter(seen -> seen.time() >= 1_000_000_000)
            .map(seen -> timestamps(seen).vector())
            .toList();
    long concurrent =
        vectors.stream()
            .flatMap(a -> vectors.stream().filter(b -> a.get(0) < b.get(0) && a.get(1) > b.get(1)))
            .count();

    assertThat(figure(result, "stampedEvents")).isEqualTo(vectors.size());
    assertThat(figure(result, "concurrentPairs")).isPositive().isEqualTo((double) concurrent);
  }

  @ParameterizedTest
  @ValueSource(strings = {"network.duplicate=20%", "network.tcp={}"})
  void causalityHoldsAcrossCrashesThatRollEventsBack(String network) {
    RunResult result =
        run(
            network,
            "system.nodes=4",
            "clocks.offset=1s",
            "network.latency=1ms..20ms",
            "system.config.clientRetry=50ms",
            "faults=[{ every: 100ms, for: 10ms, crash: { target: { random: 1 } } }]");

    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
    assertThat(figure(result, "stampedEvents")).isPositive().isLessThan(stamped.size());
  }

  @Test
  void figuresDoNotDependOnTheSelectedChecks() {
    assertThat(run("checks=[{ availability: { atLeast: 1% } }]").measurements().values())
        .isEqualTo(run().measurements().values());
  }

  @ParameterizedTest
  @CsvSource({
    "system.nodes=1, 2",
    "system.nodes=65, expected 2 to 64",
    "system.spares=1, spare",
    "system.config.resolution=0s, resolution must be at least",
    "system.config.resolution=1500ns, expected whole microseconds",
    "system.config.maxOffset=25h, maxOffset must be at most 24h",
    "system.config.clientRetry=0s, clientRetry must be at least 1ms"
  })
  void badInputIsRefused(String override, String message) {
    assertThatThrownBy(() -> run(override))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message);
  }
}
