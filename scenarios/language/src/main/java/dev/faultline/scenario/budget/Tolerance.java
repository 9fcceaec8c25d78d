package dev.faultline.scenario.budget;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.FaultAction;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.RunSettings;
import java.util.List;
import java.util.function.Predicate;

/**
 * Whether a system keeps its promises in a scenario, by the fault budget of its protocol: a
 * violation then is a bug. Service may stop for a while. So any number of servers may be down,
 * paused or cut off, as long as no more than the budget stay down for good, or stay without their
 * disk until no order names them; disks may lose what was not synced. Wiped disks, damage to what
 * was synced, damage that nobody notices, and wrong clocks are tolerated as the budget says; so are
 * late and lost messages, partitions and pauses, which most systems do not mind.
 */
public final class Tolerance {
  private final RunSettings settings;
  private final Budgets budgets;
  private final FaultBudget budget;
  private final List<Scope> scopes;
  private final List<Hold> holds;

  private Tolerance(RunSettings settings, Budgets budgets) {
    this.settings = settings;
    this.budgets = budgets;
    this.budget = budgets.whole();
    this.scopes = budgets.scopes(settings.nodes(), settings.spares());
    this.holds = Hold.of(settings, budgets);
  }

  /** Is a violation in a run of this scenario a bug? */
  public static boolean permits(Scenario scenario, Protocols protocols) {
    PreparedRun run = scenario.prepare(protocols);
    return new Tolerance(run.settings(), Budgets.of(run.deployment())).isKept();
  }

  private boolean isKept() {
    return scopes.stream().allMatch(this::isKept)
        && budget.clocks().allows(settings.clock().drift())
        && none(this::driftsTooMuch)
        && (budget.diskDamage() || disksKeepWhatTheySync())
        && (settings.network().checksums() || nothingIsCorrupted())
        && Reliance.breaches(settings, budgets, holds).isEmpty();
  }

  private boolean isKept(Scope scope) {
    return wiped(scope) <= scope.budget().wiped() && downForGood(scope) <= scope.budget().stopped();
  }

  /**
   * Over the whole run: an order may take its time. A server that one takes out is one less to
   * survive the loss of a disk with.
   */
  private int wiped(Scope scope) {
    Toll toll = new Toll(scope);
    boolean wipes = holds.stream().anyMatch(Hold::isWipe);
    for (Hold hold : holds) {
      if (hold.isWipe() || (wipes && hold.isRemoval())) {
        toll.add(hold);
      }
    }
    return toll.total();
  }

  private int downForGood(Scope scope) {
    Toll toll = new Toll(scope);
    for (FaultAction action : settings.actions()) {
      if (action.effect().keepsDown() && action.lasts().isEmpty()) {
        toll.add(budgets.settled(action.effect()), false);
      }
    }
    for (Hold hold : holds) {
      if (hold.isWipe() && hold.to() >= settings.duration().toNanos()) {
        toll.add(hold);
      }
    }
    return toll.total();
  }

  private boolean driftsTooMuch(Effect effect) {
    return effect instanceof Effect.ClockDrift changed && !budget.clocks().allows(changed.drift());
  }

  private boolean disksKeepWhatTheySync() {
    return settings.disk().checksums() && none(Effect.CorruptDisk.class::isInstance);
  }

  private boolean nothingIsCorrupted() {
    return settings.network().link().corrupt().isNone()
        && settings.network().classes().stream()
            .allMatch(link -> link.settings().corrupt().isNone())
        && none(Tolerance::corrupts);
  }

  private static boolean corrupts(Effect effect) {
    return (effect instanceof Effect.Noise noise && noise.corrupt().isPresent())
        || (effect instanceof Effect.MessageFault fault && fault.fate() instanceof Fate.Corrupt);
  }

  private boolean none(Predicate<Effect> unwanted) {
    return holds.stream().map(Hold::effect).noneMatch(unwanted);
  }
}
