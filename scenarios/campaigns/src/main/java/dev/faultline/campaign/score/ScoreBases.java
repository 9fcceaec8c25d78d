package dev.faultline.campaign.score;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.ScenarioLoader;
import dev.faultline.scenario.budget.Tolerance;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the campaigns of a score draw from: for a flaw whose library scenario has a section {@code
 * fuzz} that scenario, because the flaw needs the circumstances which it keeps.
 */
public final class ScoreBases {
  /** What people try first, by its name in the folder of a protocol. */
  private static final List<String> ORDINARY = List.of("minority-partition", "calm");

  private final SortedMap<String, Path> library;
  private final ScenarioLoader loader;
  private final Protocols protocols;

  /**
   * @param library the files of the scenario library by their names
   */
  public ScoreBases(SortedMap<String, Path> library, Protocols protocols) {
    this.library = library;
    this.loader = new ScenarioLoader(protocols);
    this.protocols = protocols;
  }

  /**
   * Those of a protocol.
   *
   * @throws ScenarioException when there are two for one flaw
   */
  public Bases of(String protocol) {
    SortedMap<String, Scenario> profiles = new TreeMap<>();
    for (Path file : library.values()) {
      about(file, protocol)
          .ifPresent(profile -> add(profile.system().flaw().orElseThrow(), profile, profiles));
    }
    return new Bases(plain(protocol), profiles, scenario -> Tolerance.permits(scenario, protocols));
  }

  /** An ordinary scenario of the library; one that says nothing where the library has none. */
  public Ordinary ordinary(String protocol) {

    return ORDINARY.stream()
        .map(scenario -> protocol + "/" + scenario)
        .filter(library::containsKey)
        .findFirst()
        .map(name ->
            new Ordinary(name, loader.load(Objects.requireNonNull(library.get(name)), List.of())))
        .orElseGet(() -> new Ordinary("SCENARIO", plain(protocol)));
  }

  private Scenario plain(String protocol) {
    return loader.parse("system: { protocol: " + protocol + " }\n", protocol + "-score", List.of());
  }

  /** The scenario in a file, if it is about a flaw of the protocol and says what to draw. */
  private Optional<Scenario> about(Path file, String protocol) {
    try {
      return Optional.of(loader.load(file, List.of()))
          .filter(scenario -> scenario.system().protocol().equals(protocol))
          .filter(scenario -> scenario.system().flaw().isPresent())
          .filter(scenario -> scenario.fuzz().isPresent());
    } catch (ScenarioException unusable) {
      // About a protocol that is not on the class path, for example.
      return Optional.empty();
    }
  }

  private static void add(String flaw, Scenario profile, SortedMap<String, Scenario> profiles) {
    Scenario other = profiles.putIfAbsent(flaw, profile);
    if (other != null) {
      throw new ScenarioException(
          flaw + ": both " + other.name() + " and " + profile.name() + " say what to draw");
    }
  }
}
