package dev.faultline.scenario;

import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Value;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.simulation.FamilyModule;
import dev.faultline.simulation.PluginLoader;
import java.util.Optional;

/** Rejects what needs the {@link FamilyModule} of a protocol, if the class path lacks it. */
public final class FamilyModules {
  private FamilyModules() {}

  /**
   * Checks that campaigns can generate and shrink the scenario by the rules of its family.
   *
   * @throws ScenarioException when the family's module is missing
   */
  public static void requireForCampaigns(Scenario scenario, Protocols protocols) {
    SystemSection system = scenario.system();
    missing(system, protocols)
        .ifPresent(module -> {
          throw new ScenarioException(
              scenario.name() + ": " + needs("a campaign of " + system.protocol(), module));
        });
  }

  /** Rejects a gate of a missing module, which would otherwise be reported as an unknown key. */
  static void requireForGates(Value checks, SystemSection system, Protocols protocols) {
    Optional<FamilyModule> module = missing(system, protocols);
    if (module.isEmpty() || !(checks.tree() instanceof Tree.Sequence)) {
      return;
    }
    for (Value check : checks.items(Codecs.TEXT)) {
      for (String gate : module.get().gates()) {
        if (check.get(gate).isPresent()) {
          throw check.error(needs("the gate " + gate, module.get()));
        }
      }
    }
  }

  private static Optional<FamilyModule> missing(SystemSection system, Protocols protocols) {
    return protocols
        .find(system.protocol())
        .map(protocol -> protocol.getClass().getAnnotation(FamilyModule.class))
        .filter(module ->
            PluginLoader.providers(FamilyLanguage.class).stream()
                .noneMatch(family -> family.artifact().equals(module.artifact())));
  }

  private static String needs(String what, FamilyModule module) {
    return what + " needs the artifact dev.faultline:" + module.artifact() + " on the class path";
  }
}
