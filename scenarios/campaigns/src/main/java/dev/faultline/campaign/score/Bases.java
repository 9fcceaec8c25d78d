package dev.faultline.campaign.score;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Flaw;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What campaigns draw from.
 *
 * @param plain a scenario about the protocol, without a flaw, that leaves everything to be drawn
 * @param profiles by the flaw's id, scenarios that keep the circumstances which a flaw needs
 * @param tolerated does the correct protocol promise anything in such circumstances?
 */
public record Bases(
    Scenario plain, SortedMap<String, Scenario> profiles, Predicate<Scenario> tolerated) {
  public Bases {
    profiles = Collections.unmodifiableSortedMap(new TreeMap<>(profiles));
  }

  /** What is drawn from to find a flaw. */
  Scenario against(Flaw flaw) {
    Scenario base = profiles.getOrDefault(flaw.id(), plain);
    return base.edited(draft -> draft.system = draft.system.withFlaw(Optional.of(flaw.id())));
  }

  /** The circumstances that a flaw needs, around the correct protocol, if it tolerates them. */
  Optional<Scenario> correct(Flaw flaw) {
    return profile(flaw)
        .map(profile ->
            profile.edited(draft -> draft.system = draft.system.withFlaw(Optional.empty())))
        .filter(tolerated);
  }

  /** The scenario that keeps the circumstances which a flaw needs, if it needs any. */
  public Optional<Scenario> profile(Flaw flaw) {
    return Optional.ofNullable(profiles.get(flaw.id()));
  }
}
