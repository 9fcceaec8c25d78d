package dev.faultline.scenario.budget;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;

/**
 * @deprecated Use {@link FaultBudgetCheck}.
 */
@Deprecated
public final class Tolerance {
  private Tolerance() {}

  public static boolean permits(Scenario scenario, Protocols protocols) {
    return FaultBudgetCheck.permits(scenario, protocols);
  }
}
