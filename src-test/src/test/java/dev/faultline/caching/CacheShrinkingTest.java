package dev.faultline.caching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.protocols.cache.system.CacheLayerFactory;
import dev.faultline.scenario.Scenario;
import dev.faultline.testkit.scenario.Scenarios;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class CacheShrinkingTest {
  @Test
  void shrinkingRemovesACacheThatTheFailureDoesNotNeed() {
    Scenario failing =
        Scenarios.load(
            "sharded-store/flaw-h03-empty-new-owner",
            "system.nodes={servers: 4, caches: 2}",
            "system.config.cache={leases: true}");
    Shrinker shrinker = new Shrinker(Scenarios.PROTOCOLS, "test", ShrinkLimits.USUAL.withRuns(40));
    assertThat(
            CacheLayerFactory.TIER.among(
                shrinker.shrink(failing).orElseThrow().scenario().system().nodes()))
        .isEmpty();
  }
}
