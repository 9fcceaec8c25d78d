package dev.faultline.sharded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.FailureSignature;
import dev.faultline.scenario.Scenario;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ShardFailureSignatureTest {
  private static FailureSignature signature(int shards) {
    Scenario scenario =
        Scenarios.load(
            "sharded-store/flaw-h04-deleted-before-durable", "system.config.shards=" + shards);
    return FailureSignature.of(Scenarios.run(scenario).violations().getFirst());
  }

  @Tag("system")
  @Test
  void oneBugIsOneFailureWhateverTheBoundsOfTheShard() {
    assertThat(signature(1)).isEqualTo(signature(2));
  }
}
