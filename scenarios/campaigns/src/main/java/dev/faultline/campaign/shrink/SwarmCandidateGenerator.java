package dev.faultline.campaign.shrink;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.random.KeyedRandom;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.util.List;
import java.util.function.Function;

/**
 * Draws scenarios as a campaign does. A hand-written scenario often fails after far more events
 * than those have, and each attempt to remove something from it repeats them.
 */
final class SwarmCandidateGenerator implements RandomCandidateGenerator {
  /**
   * A draw simulates too, for its profile and its precheck, even if its result is not permitted.
   */
  private static final long DRAW_WORK = 2_000;

  private final Swarm swarm;
  private long seed;

  SwarmCandidateGenerator(Protocols protocols) {
    // Shrinking has a watchdog and a CPU time limit of its own, on this thread.
    this.swarm = new Swarm(protocols).withoutWatchdog();
  }

  @Override
  public Function<KeyedRandom, Scenario> from(
      ScenarioWithResult sample, RunTrace trace, ShrinkCandidateRunner runner) {
    Scenario base = ScenarioEditor.withActions(sample.scenario(), List.of());
    return random -> {
      runner.addWork(DRAW_WORK);
      return swarm
          .draw(base, ++seed)
          .edited(draft -> {
            draft.checks = base.checks();
            draft.recovery = base.recovery();
          });
    };
  }
}
