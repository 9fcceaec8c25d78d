package dev.faultline.family.programs;

import dev.faultline.campaign.tolerance.Assumption;
import dev.faultline.campaign.tolerance.Condition;
import dev.faultline.campaign.tolerance.ToleranceTestPlugin;
import dev.faultline.program.config.DowntimeLimits;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.simulation.Deployment;
import java.util.List;
import java.util.Optional;

/** Keeps {@code tolerates} from blaming programs for what their scenario does not promise. */
public final class ProgramToleranceTests implements ToleranceTestPlugin {

  @Override
  public List<Assumption> assumptions(List<Assumption> ofBudget, Deployment<?> system) {
    return system
        .capability(DowntimeLimits.class)
        .map(limits -> assumptions(ofBudget, limits))
        .orElse(ofBudget);
  }

  private static List<Assumption> assumptions(List<Assumption> ofBudget, DowntimeLimits limits) {
    limits
        .config()
        .roles()
        .forEach((name, role) -> {
          if (role.isProtected()) {
            throw new ScenarioException(
                "system.config.roles."
                    + name
                    + ".maxDown: must be above 0 for tolerates, which stops every server; fuzz keeps to it");
          }
        });
    // The default budget lets one of two servers stop, but only so that this gives no warning.
    return limits.config().maxDown().isEmpty() && limits.servers().size() <= 2
        ? ofBudget.stream().map(ProgramToleranceTests::withNoServerDown).toList()
        : ofBudget;
  }

  private static Assumption withNoServerDown(Assumption assumption) {
    return assumption.inside().filter(Condition::served).isPresent()
        ? new Assumption(assumption.name(), Optional.empty(), assumption.inside())
        : assumption;
  }
}
