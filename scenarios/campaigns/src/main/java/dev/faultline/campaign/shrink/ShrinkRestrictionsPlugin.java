package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SystemSection;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.loading.PluginLoader;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Restricts shrinking for a family whose system is the user's own architecture or code. A failure
 * of any other system would say nothing about it, so the section {@code system} stays as it is.
 */
public interface ShrinkRestrictionsPlugin {

  /** Returns the rules of the scenario's family, if it has its own. */
  static Optional<ShrinkRestrictionsPlugin> of(Scenario scenario, Protocols protocols) {
    return PluginLoader.providers(ShrinkRestrictionsPlugin.class).stream()
        .filter(family -> family.appliesTo(scenario, protocols))
        .findFirst();
  }

  boolean appliesTo(Scenario scenario, Protocols protocols);

  /** Returns whether a candidate may have this system; by default only that of the failure. */
  default boolean permitsSystem(SystemSection failing, SystemSection candidate) {
    return candidate.equals(failing);
  }

  /** Returns the test for the candidates of a failing scenario, beyond having its system. */
  default Predicate<Scenario> permitted(Scenario failing, Protocols protocols) {
    return candidate -> true;
  }

  /**
   * Returns the test for the runs of candidates. Only a run shows when a triggered fault begins.
   *
   * @param original the run of the failing scenario
   */
  default Predicate<RunResult> permittedRuns(Scenario failing, RunResult original) {
    return run -> true;
  }

  /** Returns whether a generated workload stays too, so that only faults and duration shrink. */
  default boolean keepsLoad() {
    return false;
  }

  /**
   * Returns whether only faults and operations are shrunk, and no message is lost to find out
   * whether it is needed. That suits a system that can afford only dozens of runs.
   */
  default boolean isCoarse() {
    return false;
  }

  /** Returns whether coarse shrinking also simplifies times and operations, in hundreds of runs. */
  default boolean shrinksTimes() {
    return false;
  }

  /** Returns the candidates with simpler settings that coarse shrinking tries. */
  default List<Scenario> simplerSettings(Scenario scenario) {
    return List.of();
  }

  /** Returns whether the scenario's family {@linkplain #isCoarse() shrinks coarsely}. */
  static boolean isCoarse(Scenario scenario, Protocols protocols) {
    return of(scenario, protocols).filter(family -> family.isCoarse()).isPresent();
  }
}
