package dev.faultline.scenario.budget;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.Effect;
import dev.faultline.simulation.ByzantineFaultSupport;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.RunSettings;
import java.util.Optional;

/** Compares the servers that faults can make traitors with the number that a system tolerates. */
public final class ByzantineBudgetCheck {
  private ByzantineBudgetCheck() {}

  /**
   * Returns a warning if the faults of a run can exceed the budget, with the worst random targets.
   */
  public static Optional<Diagnostic> warning(
      RunSettings run, String protocol, Deployment<?> system) {
    Optional<ByzantineFaultSupport> support = ByzantineFaultSupport.of(system);
    if (support.isEmpty()) {
      return Optional.empty();
    }
    Budgets budgets = Budgets.of(system);
    MaxAffectedServers traitors =
        new MaxAffectedServers(FaultBudgetScope.of(budgets, run.nodes(), run.spares()).getFirst());
    FaultWindow.of(run, budgets).stream()
        .filter(window -> window.effect() instanceof Effect.Traitor)
        .forEach(window -> traitors.add(window.effect(), window.repeats()));
    int tolerated = support.get().tolerated();
    return traitors.total() <= tolerated
        ? Optional.empty()
        : Optional.of(
            CommonDiagnostics.BROKEN_ASSUMPTION.of(
                "the faults can turn "
                    + traitors.total()
                    + " of "
                    + run.nodes().size()
                    + " nodes into traitors; "
                    + protocol
                    + " tolerates "
                    + tolerated));
  }
}
