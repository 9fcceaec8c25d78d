package dev.faultline.campaign.score;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.scenario.Scenario;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * @deprecated Use {@link FlawDetectionScorer}.
 */
@Deprecated
public final class Scorer extends FlawDetectionScorer {
  public Scorer(
      ScorePlan plan,
      BiFunction<Scenario, Long, Scenario> swarm,
      SeedRunner runner,
      Function<Scenario, OptionalInt> shrink) {
    super(plan, swarm, runner, shrink, () -> false);
  }

  public Scorer(
      ScorePlan plan,
      BiFunction<Scenario, Long, Scenario> swarm,
      SeedRunner runner,
      Function<Scenario, OptionalInt> shrink,
      BooleanSupplier interruption) {
    super(plan, swarm, runner, shrink, interruption);
  }
}
