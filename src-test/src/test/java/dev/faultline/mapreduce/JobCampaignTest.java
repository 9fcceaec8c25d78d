package dev.faultline.mapreduce;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.check.Verdict;
import dev.faultline.scenario.Scenario;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class JobCampaignTest {
  @Test
  void jobsOfAScenarioWithoutFuzzRangesFinishInMostSeeds() {
    Swarm swarm = new Swarm(Scenarios.PROTOCOLS);
    Scenario base =
        Scenarios.parse(
"""
system: { protocol: mapreduce, nodes: 4, config: {} }
seed: 1
duration: 100s
recovery: false
operations: [{ at: 0s, client: c1, submit: {} }]
""");
    assertThat(
            LongStream.rangeClosed(1, 20)
                .mapToObj(seed -> Scenarios.runWithoutViolations(swarm.draw(base, seed)).verdict()))
        .filteredOn(Verdict.PASS::equals)
        .hasSizeGreaterThan(10);
  }
}
