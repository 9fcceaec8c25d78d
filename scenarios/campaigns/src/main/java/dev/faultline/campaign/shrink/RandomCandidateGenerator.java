package dev.faultline.campaign.shrink;

import dev.faultline.random.KeyedRandom;
import dev.faultline.scenario.Scenario;
import java.util.function.Function;

/** A source of random candidates for a {@link RandomSearchPass}. */
interface RandomCandidateGenerator {
  /** Returns a function that draws a candidate, which may reproduce the sample's failure. */
  Function<KeyedRandom, Scenario> from(
      ScenarioWithResult sample, RunTrace trace, ShrinkCandidateRunner runner);
}
