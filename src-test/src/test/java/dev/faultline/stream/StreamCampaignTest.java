package dev.faultline.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.run.FactCounts;
import dev.faultline.campaign.run.SeedOutcome;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.scenario.Scenario;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class StreamCampaignTest {
  @Test
  void aLossInKafkaLeavesTheSeedUndecided() {
    assertThat(outcome("faults=[{ at: 27s, for: 2s, crash: { target: brokers } }]"))
        .isEqualTo(SeedOutcome.UNDECIDED);
  }

  @Test
  void aPermanentFailureLeavesTheSeedUndecided() {
    assertThat(outcome("system.config.flink.restart-strategy.type=none"))
        .isEqualTo(SeedOutcome.UNDECIDED);
  }

  private static SeedOutcome outcome(String override) {
    Scenario scenario = Scenarios.load("stream/task-manager-crash", "checks=[stream]", override);
    return new SeedRun(scenario, Scenarios.run(scenario), new FactCounts(List.of())).outcome();
  }
}
