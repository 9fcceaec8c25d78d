package dev.faultline.scenario;

import dev.faultline.scenario.form.ExtraNodeNames;
import dev.faultline.scenario.form.Value;
import dev.faultline.simulation.Deployment;
import java.util.Optional;

/** What a family adds to the scenario language. Every provider is asked about every scenario. */
public interface ScenarioLanguagePlugin {

  /** Returns the language with the family's sections, faults and gates. */
  default LanguageExtensions extend(LanguageExtensions language) {
    return language;
  }

  /** Returns the names that faults can use in a system of this family; empty for other systems. */
  default Optional<ExtraNodeNames> names(Deployment<?> system) {
    return Optional.empty();
  }

  /**
   * Checks a scenario that is otherwise valid, whether it was read or generated.
   *
   * @param root what the scenario was decoded from, for the position of an error
   */
  default void validate(Scenario scenario, Value root, Deployment<?> deployment) {}

  /**
   * Checks that this machine can run a scenario. It may read files, so it is called only for a
   * scenario that is loaded, and not for those that are generated from it.
   */
  default void validateEnvironment(Scenario scenario, Value root, Protocols protocols) {}
}
