package dev.faultline.campaign.score;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.scenario.Scenario;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/**
 * @deprecated Use {@link DefaultFuzzScorer}.
 */
@Deprecated
public final class DefaultCampaigns extends DefaultFuzzScorer {
  public DefaultCampaigns(
      DefaultPlan plan,
      BiFunction<Scenario, Long, Scenario> swarm,
      SeedRunner runner,
      BooleanSupplier interruption) {
    super(plan, () -> swarm, runner, interruption);
  }
}
