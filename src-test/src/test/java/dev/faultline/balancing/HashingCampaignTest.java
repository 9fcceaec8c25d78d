package dev.faultline.balancing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.random.Distribution;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class HashingCampaignTest {
  /** A hot key has one server, and sticky sessions gather on the one that outlived the faults. */
  @Test
  void oneServerCanDoAllTheWorkThatIsDrawn() {
    Protocols protocols = Protocols.installed();
    Scenario base =
        new ScenarioLoader(protocols)
            .parse(
                "{ system: { protocol: balancer, config: { policy: sticky } }, workload: { clients: 4 }, fuzz: { nodes: 30, rate: 100/s } }",
                "sticky",
                List.of());
    assertThat(
            LongStream.range(0, 30)
                .mapToObj(seed ->
                    new Swarm(protocols)
                        .draw(base, seed)
                        .workload()
                        .orElseThrow()
                        .work()
                        .orElseThrow()))
        .filteredOn(Distribution.Constant.class::isInstance)
        .isNotEmpty()
        .allMatch(
            work -> work instanceof Distribution.Constant(Duration time) && time.toMillis() < 10);
  }
}
