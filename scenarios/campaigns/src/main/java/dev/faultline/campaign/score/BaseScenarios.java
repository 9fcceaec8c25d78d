package dev.faultline.campaign.score;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Flaw;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The base scenarios from which the {@code score} command generates random scenarios.
 *
 * @param plain a scenario that only names the protocol, so that everything else is drawn at random
 * @param profiles by flaw id, the flaw's profile: a scenario that fixes the conditions which
 *     trigger the flaw
 * @param tolerated tests whether a scenario is within the fault budget of the correct protocol
 */
public record BaseScenarios(
    Scenario plain, SortedMap<String, Scenario> profiles, Predicate<Scenario> tolerated) {
  public BaseScenarios {
    profiles = Collections.unmodifiableSortedMap(new TreeMap<>(profiles));
  }

  /** Returns the base scenario for finding a flaw, with the flaw enabled. */
  Scenario against(Flaw flaw) {
    Scenario base = profiles.getOrDefault(flaw.id(), plain);
    return base.edited(draft -> draft.system = draft.system.withFlaw(Optional.of(flaw.id())));
  }

  /** Returns the flaw's profile with the flaw disabled, if it is within the fault budget. */
  Optional<Scenario> correct(Flaw flaw) {
    return profile(flaw)
        .map(profile ->
            profile.edited(draft -> draft.system = draft.system.withFlaw(Optional.empty())))
        .filter(tolerated);
  }

  /** Returns the scenario that sets up the conditions which trigger the flaw, if there is one. */
  public Optional<Scenario> profile(Flaw flaw) {
    return Optional.ofNullable(profiles.get(flaw.id()));
  }
}
