package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.services.ServicesFact.HostNotReady;
import dev.faultline.protocols.services.ServicesFact.HostReady;
import dev.faultline.protocols.services.ServicesFact.PodTerminating;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How fast the pods of dead hosts are evicted, and when they are not. */
class NodeLifecycleRulesTest {

  private static final String CLUSTER =
      """
      duration: 200s
      recovery: false
      system:
        protocol: services
        config:
          services:
            api: { tolerationSeconds: 20, podAntiAffinity: kubernetes.io/hostname }
      workload: { clients: 1, rate: 1/s, timeout: 2s }
      """;

  /** Runs a cluster with one pod on each host. */
  private static ObservedRun run(int hosts, String... overrides) {
    return ObservedRun.of(
        CLUSTER,
        Stream.concat(
                Stream.of("system.nodes=" + hosts, ".api.replicas=" + hosts), Stream.of(overrides))
            .toArray(String[]::new));
  }

  private static String crash(int hosts) {
    return "faults=[{ at: 10s, crash: { target: { random: " + hosts + " } } }]";
  }

  /** Returns the whole seconds from the first eviction to each. */
  private static List<Long> evictions(ObservedRun run) {
    List<Double> times = run.times(PodTerminating.class);
    return times.stream().map(time -> Math.round(time - times.getFirst())).toList();
  }

  @Test
  void aZoneLosesOneHostEveryTenSeconds() {
    assertThat(evictions(run(6, crash(3)))).containsExactly(0L, 10L, 20L);
  }

  @Test
  void eachZoneHasItsOwnRate() {
    ObservedRun run =
        run(9, "network.zones=[a, b, c]", "faults=[{ at: 10s, crash: { target: [a, b] } }]");

    assertThat(evictions(run)).hasSize(6).allMatch(time -> time <= 30).anyMatch(time -> time >= 20);
  }

  @Test
  void hostsAreTaintedInTheOrderInWhichTheyFailed() {
    ObservedRun run =
        run(
            12,
            "faults=[{ at: 10s, crash: { target: [h2, h3, h4, h5, h6] } }, { at: 25s, for: 160s, crash: { target: h1 } }]",
            ".api.tolerationSeconds=0");
    ObservedRun alone = run(12, "faults=[{ at: 25s, crash: { target: h1 } }]");

    assertThat(run.facts(PodTerminating.class))
        .hasSize(6)
        .endsWith(alone.facts(PodTerminating.class).getFirst());
  }

  @ParameterizedTest
  @CsvSource({"3, 2, true", "5, 3, false", "20, 10, true", "20, 11, false"})
  void aSmallZoneStopsAtThreeDeadHostsThatAre55Percent(int hosts, int dead, boolean evicts) {
    List<Long> evictions = evictions(run(hosts, crash(dead)));

    // The leases expire over ten seconds, in which the zone may still seem healthy.
    assertThat(evictions).hasSizeBetween(evicts ? dead : 0, evicts ? dead : 1);
  }

  @Test
  void aLargeZoneSlowsDownToOneHostIn100Seconds() {
    assertThat(evictions(run(100, crash(55), "duration=300s"))).containsExactly(0L, 100L, 200L);
  }

  @Test
  void nothingIsEvictedIfAllHostsAreDown() {
    ObservedRun run = run(4, crash(4));

    assertThat(run.facts(HostNotReady.class)).hasSize(4);
    assertThat(run.facts(PodTerminating.class)).isEmpty();
  }

  @Test
  void aHostThatReturnsWithinTheTolerationKeepsItsPods() {
    ObservedRun run =
        run(
            3,
            ".api.tolerationSeconds=60",
            "faults=[{ at: 10s, for: 80s, partition: [[h1], [kube-apiserver]] }]");

    assertThat(run.timeOf(HostReady.class)).isBetween(90.0, 100.3);
    assertThat(run.facts(PodTerminating.class)).isEmpty();
    assertThat(run.service("api").minReady()).isEqualTo(2);
    assertThat(run.service("api").replicas().getLast().ready()).isEqualTo(3);
  }

  @Test
  void anOutageOfTheApiServerMarksNoHost() {
    ObservedRun run = run(3, "faults=[{ at: 10s, for: 120s, crash: { target: kube-apiserver } }]");

    assertThat(run.facts(HostNotReady.class)).isEmpty();
    assertThat(run.failures()).isEmpty();
  }
}
