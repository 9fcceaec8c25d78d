package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Scenario;
import java.util.List;
import java.util.Optional;

/**
 * Tries fewer servers, a reliable network and default settings, each under several seeds. It runs
 * before faults and operations are removed: many of them give the failure many chances to recur,
 * whereas the few that remain later often cause it only under one seed.
 */
record SimplerSystemPass(SettingsShrinker settings) implements ShrinkPass {
  private static final long MIN_SEEDS = 2;
  private static final long MAX_SEEDS = 16;

  /** The events that all seeds of one simplification may take together. */
  private static final long EVENTS = 40_000;

  @Override
  public ScenarioWithResult shrink(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    // An even number of servers would gain little, and often needs more faults.
    List<Scenario> fewer =
        ServerCountShrinker.withFirstServers(sample.scenario()).stream()
            .filter(candidate -> candidate.system().firstTier().size() % 2 == 1)
            .toList();
    ScenarioWithResult smaller = firstFailing(fewer, sample, runner);
    Scenario scenario = smaller.scenario();
    return firstFailing(
        List.of(settings.plain(scenario), settings.withDefaultNetwork(scenario)), smaller, runner);
  }

  private static ScenarioWithResult firstFailing(
      List<Scenario> candidates, ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    long events = sample.result().events() + 1;
    long seeds = Math.clamp(EVENTS / events, MIN_SEEDS, MAX_SEEDS);
    for (Scenario candidate : candidates) {
      for (long i = 0; i < seeds && !candidate.equals(sample.scenario()); i++) {
        Optional<ScenarioWithResult> failed =
            runner
                .attempt(candidate.withSeed(i == 0 ? candidate.seed() : i), 2 * events)
                .flatMap(other -> ExplicitScenarioBuilder.makeExplicit(other, runner));
        if (failed.isPresent()) {
          return failed.get();
        }
      }
    }
    return sample;
  }
}
