package dev.faultline.scenario.budget;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.Effect;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.DowntimeBudget;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.PlannedFault;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.RunSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides whether a scenario stays within the protocol's fault budget, so that a safety violation
 * is a bug.
 *
 * <p>Temporary unavailability is always allowed: any number of servers may be down, paused or
 * partitioned. The budget limits how many stay down permanently, or stay wiped without an admin
 * command that adds, replaces or removes them. Disks may always lose unsynced writes.
 *
 * <p>The budget decides whether traitors, wiped disks, damage to synced data, undetected corruption
 * and clock errors are allowed. It also decides on late or lost messages, partitions and pauses,
 * which most systems tolerate.
 */
public final class FaultBudgetCheck {
  private final RunSettings settings;
  private final Budgets budgets;
  private final FaultBudget budget;
  private final List<FaultBudgetScope> scopes;
  private final List<FaultWindow> windows;

  private FaultBudgetCheck(RunSettings settings, Budgets budgets) {
    this.settings = settings;
    this.budgets = budgets;
    this.budget = budgets.whole();
    this.scopes = FaultBudgetScope.of(budgets, settings.nodes(), settings.spares());
    this.windows = FaultWindow.of(settings, budgets);
  }

  /** How a scenario relates to the budget. */
  public enum Status {
    WITHIN,
    /** More servers stay down than the protocol tolerates, which cannot explain a violation. */
    TOO_MANY_STOPPED,
    /** It has an {@link #excess(Scenario, Protocols) excess}. */
    UNSAFE
  }

  /** Compares the scenario with the budget. */
  public static Status statusOf(Scenario scenario, Protocols protocols) {
    PreparedRun run = scenario.prepareWithoutChecks(protocols);
    FaultBudgetCheck check = new FaultBudgetCheck(run.settings(), Budgets.of(run.deployment()));
    String protocol = scenario.system().protocol();
    if (!check.isSafe()
        || ByzantineBudgetCheck.warning(run.settings(), protocol, run.deployment()).isPresent()) {
      return Status.UNSAFE;
    }
    return check.stopsTooMany() ? Status.TOO_MANY_STOPPED : Status.WITHIN;
  }

  /** Returns whether the scenario is within the budget, so that a violation would be a bug. */
  public static boolean permits(Scenario scenario, Protocols protocols) {
    return statusOf(scenario, protocols) == Status.WITHIN;
  }

  /**
   * Returns how the scenario exceeds the budget in ways that can explain a violation; empty if it
   * does not. Stopped servers cannot, because the recovery phase restarts them.
   */
  public static List<String> excess(Scenario scenario, Protocols protocols) {
    PreparedRun run = scenario.prepareWithoutChecks(protocols);
    String protocol = scenario.system().protocol();
    Budgets budgets = Budgets.of(run.deployment());
    List<String> excess = new ArrayList<>();
    FaultBudgetCheck tolerance = new FaultBudgetCheck(run.settings(), budgets);
    if (!tolerance.isSafe()) {
      excess.addAll(FaultBudgetPrecheck.excuses(run.settings(), protocol, members -> budgets));
      if (excess.isEmpty()) {
        excess.add(tolerance.describeDataLoss(protocol));
      }
    }
    ByzantineBudgetCheck.warning(run.settings(), protocol, run.deployment())
        .map(Diagnostic::text)
        .ifPresent(excess::add);
    return excess;
  }

  /**
   * Like {@link #excess(Scenario, Protocols)}, and adds the excess of a {@link DowntimeBudget}.
   * That is taken from the run, because the worst case of triggered faults would excuse real bugs.
   */
  public static List<String> excess(Scenario scenario, RunResult result, Protocols protocols) {
    List<String> excess = new ArrayList<>(excess(scenario, protocols));
    protocols
        .deploy(scenario.system())
        .capability(DowntimeBudget.class)
        .ifPresent(budget -> excess.addAll(budget.excess(result)));
    return excess;
  }

  /** Describes the excess of which {@link FaultBudgetPrecheck} does not warn. */
  private String describeDataLoss(String protocol) {
    return scopes.stream().anyMatch(scope -> wiped(scope) > scope.budget().wiped())
        ? "the faults wipe or remove more servers in all than "
            + protocol
            + " tolerates at once, which matters only if a server is not replaced in time"
        : "data can be corrupted without detection, which " + protocol + " does not tolerate";
  }

  private boolean stopsTooMany() {
    return scopes.stream().anyMatch(scope -> permanentlyDown(scope) > scope.budget().stopped());
  }

  private boolean isSafe() {
    return scopes.stream().allMatch(this::keepsData)
        && budget.clocks().allows(settings.clock().drift())
        && none(this::driftsTooMuch)
        && (settings.network().checksums() || nothingIsCorrupted())
        && TimingAssumptionCheck.brokenAssumptions(settings, budgets, windows).isEmpty();
  }

  private boolean keepsData(FaultBudgetScope scope) {
    return wiped(scope) <= scope.budget().wiped()
        && (scope.budget().diskDamage() || syncedDataIsDurable(scope));
  }

  /**
   * Returns how many servers of the scope can lose their data. Wipes are summed over the whole run,
   * because an admin command may be slow to repair one. Removed members count too, because each
   * leaves one replica fewer to survive a wipe.
   */
  private int wiped(FaultBudgetScope scope) {
    MaxAffectedServers affected = new MaxAffectedServers(scope);
    boolean wipes = windows.stream().anyMatch(FaultWindow::isWipe);
    for (FaultWindow window : windows) {
      if (window.isWipe() || (wipes && window.isRemoval())) {
        affected.add(window.effect(), window.repeats());
      }
    }
    return affected.total();
  }

  private int permanentlyDown(FaultBudgetScope scope) {
    MaxAffectedServers affected = new MaxAffectedServers(scope);
    PlannedFaults.of(settings).stream()
        .filter(fault -> fault.start() instanceof PlannedFault.Once)
        .filter(fault -> fault.effect().keepsDown() && fault.duration().isEmpty())
        .forEach(fault -> affected.add(budgets.resolveTarget(fault.effect()), false));
    for (FaultWindow window : windows) {
      if (window.isWipe() && window.to() >= settings.duration().toNanos()) {
        affected.add(window.effect(), window.repeats());
      }
    }
    return affected.total();
  }

  private boolean driftsTooMuch(Effect effect) {
    return effect instanceof Effect.ClockDrift changed && !budget.clocks().allows(changed.drift());
  }

  private boolean syncedDataIsDurable(FaultBudgetScope scope) {
    return settings.disk().checksums() && none(scope::mayCorrupt);
  }

  private boolean nothingIsCorrupted() {
    return settings.network().link().corrupt().isNone()
        && settings.network().classes().stream()
            .allMatch(link -> link.settings().corrupt().isNone())
        && windows.stream().noneMatch(window -> window.fault().corruptsMessages());
  }

  private boolean none(Predicate<Effect> unwanted) {
    return windows.stream().map(FaultWindow::effect).noneMatch(unwanted);
  }
}
