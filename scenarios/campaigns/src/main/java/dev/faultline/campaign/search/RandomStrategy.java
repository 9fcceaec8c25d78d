package dev.faultline.campaign.search;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.scenario.Scenario;
import java.util.function.LongFunction;

/** Random search: draws an independent scenario for each seed, and learns nothing. */
record RandomStrategy(LongFunction<Scenario> swarm) implements Strategy {
  @Override
  public Trial next(long seed) {
    return Trial.of(swarm.apply(seed));
  }

  @Override
  public boolean isStateless() {
    return true;
  }

  @Override
  public void learn(Trial trial, SeedRun run) {}
}
