package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Delta debugging: removes chunks of a list, first large ones and finally single items.
 *
 * <p>Source: Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", IEEE TSE
 * 2002, without the tests of small pieces alone.
 *
 * @param items extracts the list from a scenario
 * @param with returns the scenario with another list
 * @param maxChunks the approximate maximum number of chunks of one size, so a long list loses only
 *     large chunks
 */
record ChunkRemovalPass<T>(
    Function<Scenario, List<T>> items, BiFunction<Scenario, List<T>, Scenario> with, int maxChunks)
    implements ShrinkPass {
  /** Returns a pass that removes unnecessary faults and operations. */
  static ShrinkPass ofFaultsAndOperations(int maxChunks) {
    return FixedPointPass.of(
        new ChunkRemovalPass<>(ScenarioEditor::actions, ScenarioEditor::withActions, maxChunks),
        new ChunkRemovalPass<>(Scenario::operations, ScenarioEditor::withOperations, maxChunks));
  }

  @Override
  public ScenarioWithResult shrink(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    ScenarioWithResult smallest = sample;
    int chunk = items.apply(sample.scenario()).size();
    int least = Math.max(1, chunk / maxChunks);
    while (chunk >= least) {
      smallest = removeChunks(chunk, smallest, runner);
      chunk = chunk == 1 ? 0 : (chunk + 1) / 2;
    }
    return smallest;
  }

  private ScenarioWithResult removeChunks(
      int chunk, ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    ScenarioWithResult smallest = sample;
    int from = 0;
    List<T> left = items.apply(smallest.scenario());
    while (from < left.size() && !runner.isExhausted()) {
      Scenario candidate = with.apply(smallest.scenario(), without(left, from, chunk));
      Optional<ScenarioWithResult> failed = runner.attempt(candidate);
      if (failed.isPresent()) {
        smallest = failed.get();
        left = items.apply(smallest.scenario());
      } else {
        from += chunk;
      }
    }
    return smallest;
  }

  static <T> List<T> without(List<T> items, int from, int count) {
    List<T> left = new ArrayList<>(items);
    left.subList(from, Math.min(items.size(), from + count)).clear();
    return left;
  }
}
