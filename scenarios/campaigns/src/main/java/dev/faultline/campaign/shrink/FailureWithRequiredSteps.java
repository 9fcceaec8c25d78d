package dev.faultline.campaign.shrink;

import dev.faultline.campaign.shrink.MessageDeliveryPruner.Order;
import java.util.List;
import java.util.Optional;

/**
 * A failing run, and the steps that its violation requires.
 *
 * @param end the limit that was reached before every delivered message was tested, if any
 */
record FailureWithRequiredSteps(ScenarioWithResult sample, List<Step> steps, ShrinkResult.End end) {
  /** The number of other seeds under which the scenario is tried. */
  private static final long SEEDS = 1_000;

  private static final int MAX_EXAMINED = 4;

  /** The work after which no other seed is tried, counted from the last gain. */
  private static final long SEED_WORK = 80_000;

  /** Also tries other seeds, and returns the run with the fewest steps. */
  static FailureWithRequiredSteps underBestSeed(
      ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    ScenarioWithResult best = sample;
    MessageDeliveryPruner fewest = pruned(sample, Order.EARLIEST_FIRST, runner);
    ShrinkResult.End end = runner.end();
    MessageDeliveryPruner backwards = pruned(sample, Order.LAST_FIRST, runner);
    if (backwards.steps().size() <= fewest.steps().size() && !runner.isExhausted()) {
      fewest = backwards;
    }
    long limit = runner.work() + SEED_WORK;
    // The steps grow with the events, so a much longer run does not need fewer.
    long maxEvents = sample.result().events() * 9 / 8;
    int examined = 0;
    for (long seed = 1;
        seed <= SEEDS && examined < MAX_EXAMINED && runner.work() < limit && !runner.isExhausted();
        seed++) {
      Optional<ScenarioWithResult> other =
          seed == sample.scenario().seed()
              ? Optional.empty()
              : runner.attempt(sample.scenario().withSeed(seed), maxEvents);
      if (other.isEmpty()) {
        continue;
      }
      examined++;
      if (hasSameTiming(other.get(), sample)) {
        continue;
      }
      MessageDeliveryPruner pruner =
          MessageDeliveryPruner.firstRound(other.get(), fewest.order(), runner);
      if (pruner.steps().size() < fewest.steps().size()) {
        pruner.finish();
        if (!runner.isExhausted()) {
          best = other.get();
          fewest = pruner;
          limit = runner.work() + SEED_WORK;
        }
      }
    }
    return new FailureWithRequiredSteps(best, fewest.steps(), end);
  }

  private static MessageDeliveryPruner pruned(
      ScenarioWithResult sample, Order order, ShrinkCandidateRunner runner) {
    MessageDeliveryPruner pruner = MessageDeliveryPruner.firstRound(sample, order, runner);
    pruner.finish();
    return pruner;
  }

  /** Without noise and random timeouts, the seed changes only identifiers. */
  private static boolean hasSameTiming(ScenarioWithResult one, ScenarioWithResult other) {
    return one.result().events() == other.result().events() && one.shows() == other.shows();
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
        runner.end());
  }
}
