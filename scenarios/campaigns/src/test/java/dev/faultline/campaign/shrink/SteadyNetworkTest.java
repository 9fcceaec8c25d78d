package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SteadyNetworkTest {
  private static NetworkSection network(String settings) {
    String text = "{duration: 1s, system: {protocol: raft}, network: {" + settings + "}}";
    return new ScenarioLoader(Protocols.installed()).parse(text, "steady", List.of()).network();
  }

  @Test
  void aConstantLatencyKeepsTheBandwidthAndReplacesTheDelays() {
    NetworkSection slow =
        network("nodeBandwidth: 1MB/s, delays: [{messages: [AppendEntries], by: 9ms}]");
    assertThat(ShrinkCandidateSettingsGenerator.steady(slow, Duration.ofMillis(5)))
        .isEqualTo(network("nodeBandwidth: 1MB/s, latency: 5ms"));
  }
}
