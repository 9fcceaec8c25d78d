package dev.faultline.campaign.shrink;

import dev.faultline.random.KeyedRandom;
import dev.faultline.scenario.Scenario;
import java.util.List;
import java.util.function.Function;

/**
 * Draws candidates without a long idle interval, under another seed. Random draws depend on the
 * time, so a failure that needs particular timeouts or losses rarely survives a shift otherwise.
 */
final class ShorterRunGenerator implements RandomCandidateGenerator {
  private static final int MAX_INTERVALS = 6;

  @Override
  public Function<KeyedRandom, Scenario> from(
      ScenarioWithResult sample, RunTrace trace, ShrinkCandidateRunner runner) {
    List<Scenario> shorter =
        IdleTimeRemover.candidates(sample, trace).limit(MAX_INTERVALS).toList();
    return random ->
        ReseededCandidateGenerator.reseeded(
            shorter.isEmpty() ? sample.scenario() : RandomShrinkChoices.of(shorter, random),
            random);
  }
}
