package dev.faultline.scenario.budget;

import dev.faultline.simulation.RunSettings;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Function;

/**
 * @deprecated Use {@link FaultBudgetPrecheck}.
 */
@Deprecated
public final class FaultOutlook {
  private FaultOutlook() {}

  public static List<String> warnings(
      RunSettings settings, String protocol, Function<List<NodeId>, Budgets> budgetsOf) {
    return FaultBudgetPrecheck.warnings(settings, protocol, budgetsOf);
  }

  public static List<String> excuses(
      RunSettings settings, String protocol, Function<List<NodeId>, Budgets> budgetsOf) {
    return FaultBudgetPrecheck.excuses(settings, protocol, budgetsOf);
  }
}
