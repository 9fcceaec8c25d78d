package dev.faultline.scenario.budget;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.scenario.form.RenamedScenarioKeys;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.GuardedDeployment;
import dev.faultline.simulation.RunSettings;
import java.util.List;
import java.util.stream.Stream;

/**
 * @deprecated Use {@link TimeoutPrecheck}.
 */
@Deprecated
public final class NetworkOutlook {
  private NetworkOutlook() {}

  public static List<String> warnings(RunSettings settings, Deployment<?> deployment) {
    RenamedScenarioKeys renamed = RenamedScenarioKeys.of(GuardedDeployment.typeOf(deployment));
    return Stream.concat(
            TimeoutPrecheck.of(settings, deployment).stream().map(Diagnostic::sentence),
            deployment.misfits(settings).stream().map(renamed::sentence))
        .toList();
  }
}
