package dev.faultline.campaign.shrink;

import java.util.List;
import java.util.stream.LongStream;

/**
 * A failing run, and the steps that its violation requires.
 *
 * @param complete whether every delivered message was tested for being necessary before shrinking
 *     reached a limit
 */
record FailureWithRequiredSteps(ScenarioWithResult sample, List<Step> steps, boolean complete) {
  /** The number of other seeds under which the scenario is tried. */
  private static final long SEEDS = 1_000;

  private static final int MAX_EXAMINED = 10;

  static FailureWithRequiredSteps of(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    List<Step> steps = MessageDeliveryPruner.needed(sample, runner).steps();
    return new FailureWithRequiredSteps(sample, steps, !runner.isExhausted());
  }

  /**
   * Lists only faults, operations and facts, because TCP segments say little and cannot be lost.
   */
  static FailureWithRequiredSteps withoutMessages(
      ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    return new FailureWithRequiredSteps(
        sample,
        ViolationStepLister.of(sample, runner).steps().stream()
            .filter(step -> !step.isRoutine())
            .toList(),
        true);
  }

  /** Tries other seeds, and returns the run with the fewest steps among the first that fail. */
  FailureWithRequiredSteps underBestSeed(ShrinkCandidateRunner runner) {
    return LongStream.rangeClosed(1, SEEDS)
        .mapToObj(sample.scenario()::withSeed)
        .flatMap(candidate -> runner.attempt(candidate).stream())
        .limit(MAX_EXAMINED)
        .map(other -> of(other, runner))
        .filter(FailureWithRequiredSteps::complete)
        .reduce(this, (best, other) -> other.steps.size() < best.steps.size() ? other : best);
  }
}
