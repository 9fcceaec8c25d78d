package dev.faultline.campaign.score;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Flaw;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The base scenarios from which the campaigns of a score draw.
 *
 * @param plain a scenario with the correct protocol that leaves everything to be drawn
 * @param profiles by flaw id, scenarios that pin the conditions which a flaw needs
 * @param tolerated tests whether the correct protocol tolerates a scenario
 */
public record Bases(
    Scenario plain, SortedMap<String, Scenario> profiles, Predicate<Scenario> tolerated) {
  public Bases {
    profiles = Collections.unmodifiableSortedMap(new TreeMap<>(profiles));
  }

  /** Returns the base scenario for finding a flaw, with the flaw enabled. */
  Scenario against(Flaw flaw) {
    Scenario base = profiles.getOrDefault(flaw.id(), plain);
    return base.edited(draft -> draft.system = draft.system.withFlaw(Optional.of(flaw.id())));
  }

  /** Returns the flaw's profile with the correct protocol, if the protocol tolerates it. */
  Optional<Scenario> correct(Flaw flaw) {
    return profile(flaw)
        .map(profile ->
            profile.edited(draft -> draft.system = draft.system.withFlaw(Optional.empty())))
        .filter(tolerated);
  }

  /** Returns the scenario that pins the conditions which a flaw needs, if there is one. */
  public Optional<Scenario> profile(Flaw flaw) {
    return Optional.ofNullable(profiles.get(flaw.id()));
  }
}
