package dev.faultline.campaign.swarm;

import dev.faultline.campaign.run.SeedRun;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.loading.PluginLoader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Generates the scenarios of campaigns for a family, in place of {@link ScenarioGenerator}. */
public interface ScenarioGeneratorPlugin {

  /** The limits of a campaign whose command states none; it ends at the first that it reaches. */
  record DefaultLimits(long seeds, Duration time) {}

  /** Returns the generator of the scenario's family, if it has its own. */
  static Optional<ScenarioGeneratorPlugin> of(Scenario scenario, Protocols protocols) {
    return PluginLoader.providers(ScenarioGeneratorPlugin.class).stream()
        .filter(family -> family.appliesTo(scenario, protocols))
        .findFirst();
  }

  boolean appliesTo(Scenario scenario, Protocols protocols);

  /** Adds the sections that the family keeps to those that {@code fuzz.keep} lists. */
  PinnedScenarioSections pin(PinnedScenarioSections listed);

  /**
   * Returns the scenario of a seed, which must depend only on the arguments.
   *
   * @param beyondBudget whether more servers are to stop permanently than the system tolerates
   */
  Scenario generate(
      Protocols protocols,
      boolean beyondBudget,
      PinnedScenarioSections pinned,
      SeededRandom random,
      long seed);

  /** Returns the time before which a stated fault is not moved. */
  default Duration earliestFault(Scenario base) {
    return Duration.ZERO;
  }

  /** Returns whether some drawn seeds get this stated fault, at another time. */
  default boolean reschedules(Fault stated) {
    return true;
  }

  /** Returns whether only some nodes may be down at once, so that faults must not coincide. */
  default boolean limitsDowntime(Scenario base) {
    return false;
  }

  /** Returns whether it generates seeds from the runs of earlier ones; see {@link #after}. */
  default boolean learns() {
    return false;
  }

  /** Returns a generator that also knows this run. */
  default ScenarioGeneratorPlugin after(SeedRun run, Protocols protocols) {
    return this;
  }

  /** Returns the coverage of the user's code, given the ids of the basic blocks that have run. */
  default Optional<CodeCoverage> codeCoverage(
      Scenario base, Protocols protocols, List<Integer> coveredBlocks) {
    return Optional.empty();
  }

  /** Names the settings that it varies, if it keeps the rest of a system that is not pinned. */
  default Optional<String> variedSettings() {
    return Optional.empty();
  }

  default Optional<DefaultLimits> defaultLimits() {
    return Optional.empty();
  }

  /**
   * Says how a stored failure exceeds what a campaign of the base asks of the system, if it does.
   */
  default Optional<String> whyUnrelated(Scenario base, Scenario stored) {
    return Optional.empty();
  }

  /** Returns whether a stored failure is {@linkplain #whyUnrelated unrelated} for its program. */
  default boolean hasOtherProgram(Scenario base, Scenario stored) {
    return false;
  }

  /** Adds or replaces sentences, by label, in the description of a campaign. */
  default void describe(PinnedScenarioSections pinned, SequencedMap<String, String> plan) {}

  /** Returns whether it derives the workload from the written one, and keeps its operations. */
  default boolean keepsOperationMix() {
    return false;
  }
}
