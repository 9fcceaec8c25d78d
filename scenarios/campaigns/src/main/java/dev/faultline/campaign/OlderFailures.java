package dev.faultline.campaign;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.Semantics;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;

/**
 * Reruns the failures that a version with other simulated behaviour has stored. Their timing has
 * changed, so their own seed can miss a bug that is still there.
 */
public final class OlderFailures {
  /** The seeds that must violate nothing: the file's own, and the next 20. */
  public static final int SEEDS = 21;

  private OlderFailures() {}

  /** Returns whether it is an older minimal failure. A recorded one is recognized by its file. */
  public static boolean includes(Scenario scenario) {
    return scenario.found().isPresent() && hasOtherTiming(scenario);
  }

  /**
   * Returns whether a version with other simulated behaviour has stored it. A schedule is exempt,
   * because its run does not depend on the seed.
   */
  public static boolean hasOtherTiming(Scenario scenario) {
    return scenario.isStored()
        && scenario.schedule().isEmpty()
        && scenario.semantics() != Semantics.CURRENT;
  }

  /**
   * Returns an older failure with the first seed that fails, and a current one unchanged.
   *
   * @param scenario a failure, either minimal or as it was recorded
   */
  public static Scenario withFailingSeed(Scenario scenario, SeedRunner runner) {
    return LongStream.range(0, hasOtherTiming(scenario) ? SEEDS : 0)
        .mapToObj(offset -> scenario.withSeed(scenario.seed() + offset))
        .filter(each -> runner.run(each).failed())
        .findFirst()
        .orElse(scenario);
  }

  /** Like {@link #withFailingSeed(Scenario, SeedRunner)}, and a seed that hangs fails too. */
  public static Scenario withFailingSeed(
      Scenario scenario, Protocols protocols, Duration hangTimeout, BooleanSupplier isCancelled) {
    if (!hasOtherTiming(scenario)) {
      return scenario;
    }
    try {
      return new CancellableTasks(isCancelled, 1, hangTimeout, CancellableTasks.SHORT_GRACE)
          .one(watchdog ->
              withFailingSeed(scenario, new SeedRunner(protocols).withListener(watchdog)))
          .orElse(scenario);
    } catch (HangException stuck) {
      return stuck.hang().scenario();
    }
  }
}
