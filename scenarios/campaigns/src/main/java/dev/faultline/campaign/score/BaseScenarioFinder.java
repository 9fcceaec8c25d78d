package dev.faultline.campaign.score;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.budget.FaultBudgetCheck;
import dev.faultline.scenario.file.ScenarioLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the base scenarios for the {@code score} command in the scenario library. A library
 * scenario that enables a flaw and has a {@code fuzz} section becomes the flaw's profile: the base
 * scenario that fixes the conditions which trigger the flaw.
 */
public final class BaseScenarioFinder {
  /** The scenarios in a protocol's library folder that users are likely to fuzz first. */
  private static final List<String> ORDINARY = List.of("minority-partition", "calm");

  private final Map<String, Path> library;
  private final ScenarioLoader loader;
  private final Protocols protocols;

  /** Creates a finder that searches {@code library}, the scenario files by name. */
  public BaseScenarioFinder(Map<String, Path> library, Protocols protocols) {
    this.library = library;
    this.loader = new ScenarioLoader(protocols);
    this.protocols = protocols;
  }

  /**
   * Returns the base scenarios for scoring a protocol: one with all defaults, and one for each flaw
   * that needs special conditions.
   *
   * @throws ScenarioException if the library has two such scenarios for one flaw
   */
  public BaseScenarios of(String protocol) {
    SortedMap<String, Scenario> profiles = new TreeMap<>();
    for (Path file : library.values()) {
      loadProfile(file, protocol)
          .ifPresent(profile -> add(profile.system().flaw().orElseThrow(), profile, profiles));
    }
    return new BaseScenarios(
        plain(protocol), profiles, scenario -> FaultBudgetCheck.permits(scenario, protocols));
  }

  /** Returns the library scenario that a user would fuzz first, or else one with all defaults. */
  public DefaultCampaignBase ordinary(String protocol) {

    return ORDINARY.stream()
        .map(scenario -> protocol + "/" + scenario)
        .filter(library::containsKey)
        .findFirst()
        .map(name ->
            new DefaultCampaignBase(
                name, loader.load(Objects.requireNonNull(library.get(name)), List.of())))
        .orElseGet(() -> new DefaultCampaignBase("SCENARIO", plain(protocol)));
  }

  private Scenario plain(String protocol) {
    return loader.parse("system: { protocol: " + protocol + " }\n", protocol + "-score", List.of());
  }

  /** Loads a file if it enables a flaw of the protocol and has a {@code fuzz} section. */
  private Optional<Scenario> loadProfile(Path file, String protocol) {
    try {
      return Optional.of(loader.load(file, List.of()))
          .filter(scenario -> scenario.system().protocol().equals(protocol))
          .filter(scenario -> scenario.system().flaw().isPresent())
          .filter(scenario -> scenario.fuzz().isPresent());
    } catch (ScenarioException unusable) {
      // For example, its protocol is not on the class path.
      return Optional.empty();
    }
  }

  private static void add(String flaw, Scenario profile, SortedMap<String, Scenario> profiles) {
    Scenario other = profiles.putIfAbsent(flaw, profile);
    if (other != null) {
      throw new ScenarioException(
          flaw
              + ": both "
              + other.name()
              + " and "
              + profile.name()
              + " are campaign scenarios for this flaw; keep only one");
    }
  }
}
