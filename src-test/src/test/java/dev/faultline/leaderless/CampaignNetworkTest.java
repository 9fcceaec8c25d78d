package dev.faultline.leaderless;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What campaigns and shrinking do with {@code nodeBandwidth} and {@code delays}. */
@Tag("system")
class CampaignNetworkTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final String BANDWIDTH = "network.nodeBandwidth=1Gbit/s";
  private static final String DELAYS = "network.delays=[{messages: [ReplicaWrite], by: 100us}]";

  private static List<NetworkSection> drawn(Scenario base) {
    Swarm swarm = new Swarm(PROTOCOLS);
    return LongStream.rangeClosed(2, 30)
        .mapToObj(seed -> swarm.draw(base, seed).network())
        .toList();
  }

  @Test
  void aDrawnNetworkKeepsTheBandwidthAndDropsTheDelays() {
    Scenario base = Scenarios.load("quorum-store/calm", BANDWIDTH, DELAYS);
    assertThat(drawn(base))
        .allMatch(network -> network.nodeBandwidth().equals(base.network().nodeBandwidth()))
        .allMatch(network -> network.delays().isEmpty());
  }

  @Test
  void aKeptNetworkHasBoth() {
    Scenario base =
        Scenarios.load("quorum-store/calm", BANDWIDTH, DELAYS, "fuzz={keep: [network]}");
    assertThat(drawn(base)).containsOnly(base.network());
  }

  @Test
  void shrinkingRemovesBothFromAFailureThatNeedsNeither() {
    Scenario failing =
        Scenarios.load(
            "quorum-store/flaw-a11-timestamps-over-vector-clocks",
            BANDWIDTH,
            DELAYS,
            "checks=[quorum-store]",
            "expect=pass");
    assertThat(
            new Shrinker(PROTOCOLS, "test", ShrinkLimits.USUAL.withRuns(1500))
                .shrink(failing)
                .orElseThrow()
                .scenario()
                .network())
        .matches(network -> network.nodeBandwidth().isEmpty() && network.delays().isEmpty());
  }
}
