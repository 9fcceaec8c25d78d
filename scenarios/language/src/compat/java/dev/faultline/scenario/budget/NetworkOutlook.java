package dev.faultline.scenario.budget;

import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.RunSettings;
import java.util.List;

/**
 * @deprecated Use {@link TimeoutPrecheck}.
 */
@Deprecated
public final class NetworkOutlook {
  private NetworkOutlook() {}

  public static List<String> warnings(RunSettings settings, Deployment<?> deployment) {
    return TimeoutPrecheck.warnings(settings, deployment);
  }
}
