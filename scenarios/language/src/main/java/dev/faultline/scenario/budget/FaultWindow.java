package dev.faultline.scenario.budget;

import dev.faultline.fault.Anchor;
import dev.faultline.fault.Ask;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.Target;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * An interval of virtual time in which a fault can be active. Times are in nanoseconds.
 *
 * @param from inclusive
 * @param to exclusive
 * @param duration the maximum duration of one injection
 * @param repeats whether the fault can be injected repeatedly, on different nodes
 */
record FaultWindow(long from, long to, long duration, Effect effect, boolean repeats) {
  /** The maximum number of injections of a periodic fault that are analyzed. */
  private static final int MAX_INJECTIONS = 10_000;

  /** Returns all fault windows of a run, sorted by start time. */
  static List<FaultWindow> of(RunSettings settings, Budgets budgets) {
    long end = settings.duration().toNanos();
    List<FaultWindow> windows = new ArrayList<>();
    for (FaultAction action : settings.actions()) {
      boolean isAtTime = action.anchor() instanceof Anchor.At;
      windows.add(
          of(action, end)
              .withResolvedTarget(budgets)
              .spanningAllBatches(settings.servers(), end, isAtTime));
    }
    if (!settings.replayed()) {
      settings.rules().forEach(rule -> add(rule, end, windows));
    }
    windows.replaceAll(window ->
        window.withResolvedTarget(budgets).spanningAllBatches(settings.servers(), end, false));
    List<FaultWindow> commands =
        windows.stream().filter(window -> window.effect instanceof Effect.Order).toList();
    return windows.stream()
        .filter(window -> window.from < end)
        .map(window -> window.untilAdminCommand(commands, end))
        .sorted(Comparator.comparingLong(FaultWindow::from))
        .toList();
  }

  private FaultWindow withResolvedTarget(Budgets budgets) {
    return new FaultWindow(from, to, duration, budgets.resolveTarget(effect), repeats);
  }

  /** Extends the window of a rolling restart to the end of its last batch. */
  private FaultWindow spanningAllBatches(List<NodeId> servers, long end, boolean isAtTime) {
    if (!(effect instanceof Effect.RollingRestart rolling)) {
      return this;
    }
    long lastOffset =
        rolling.turns(targets(rolling, servers), Optional.empty()).getLast().start().toNanos();
    long lastStart = isAtTime ? Math.min(to, from + lastOffset) : to;
    long down = rolling.down().toNanos();
    return new FaultWindow(
        from, Math.min(end, lastStart + down), down, anyBatch(rolling, servers), repeats);
  }

  /** Returns an effect that stops any one batch of a rolling restart. */
  static Effect anyBatch(Effect.RollingRestart rolling, List<NodeId> servers) {
    return rolling
        .each()
        .aimedAt(new Target.RandomSets(1, rolling.batches(targets(rolling, servers))));
  }

  private static List<NodeId> targets(Effect.RollingRestart rolling, List<NodeId> servers) {
    return rolling.aim().orElseThrow() instanceof Target.Named(List<NodeId> nodes)
        ? nodes
        : servers;
  }

  /**
   * Returns the window of a one-time fault. If a fact or a disk sync triggers the fault, the window
   * lasts to the end of the run, because the trigger can fire at any time.
   */
  private static FaultWindow of(FaultAction action, long end) {
    long duration = length(action.lasts(), end);
    return switch (action.anchor()) {
      case Anchor.At(Duration time) ->
          new FaultWindow(
              time.toNanos(),
              until(time.toNanos(), action.lasts(), end),
              duration,
              action.effect(),
              false);
      case Anchor.OnFact onFact ->
          new FaultWindow(onFact.offset().toNanos(), end, duration, action.effect(), false);
      case Anchor.OnDisk onDisk -> new FaultWindow(0, end, duration, action.effect(), false);
    };
  }

  private static void add(FaultRule rule, long end, List<FaultWindow> windows) {
    Optional<Duration> duration = rule.lasts().map(DurationRange::max);
    long stop = rule.schedule().until().map(Duration::toNanos).orElse(end);
    long from = rule.schedule().from().toNanos();
    long each = length(duration, end);
    switch (rule.schedule()) {
      case FaultRule.Every every -> {
        long period = every.period().toNanos();
        for (int i = 0; i < MAX_INJECTIONS && from + i * period < Math.min(stop, end); i++) {
          long injection = from + i * period;
          windows.add(
              new FaultWindow(
                  injection, until(injection, duration, end), each, rule.effect(), false));
        }
      }
      // These injections can occur at any time, but never overlap each other.
      case FaultRule.AtRandom random ->
          windows.add(new FaultWindow(from, until(stop, duration, end), each, rule.effect(), true));
      case FaultRule.Each whenever -> {
        DurationRange after = after(whenever.trigger());
        long latest = stop + after.max().toNanos();
        windows.add(
            new FaultWindow(
                from + after.min().toNanos(),
                until(latest, duration, end),
                each,
                rule.effect(),
                true));
      }
    }
  }

  private static DurationRange after(FaultRule.Trigger trigger) {
    return switch (trigger) {
      case FaultRule.FactReported reported -> reported.after();
      case FaultRule.DiskReached reached -> DurationRange.of(Duration.ZERO);
    };
  }

  private static long until(long from, Optional<Duration> duration, long end) {
    return duration.map(time -> Math.min(end, from + time.toNanos())).orElse(end);
  }

  /** Returns the nanoseconds of one injection; without a duration, those of the whole run. */
  private static long length(Optional<Duration> duration, long end) {
    return duration.map(Duration::toNanos).orElse(end);
  }

  boolean isWipe() {
    return effect instanceof Effect.Crash crash && crash.wipe();
  }

  boolean isRemoval() {
    return effect instanceof Effect.Order order && order.ask() instanceof Ask.Remove;
  }

  /**
   * Extends the window of a disk wipe until an admin command adds, replaces or removes the wiped
   * server, or else to the end of the run.
   */
  private FaultWindow untilAdminCommand(List<FaultWindow> commands, long end) {
    if (!isWipe()) {
      return this;
    }
    long repaired =
        commands.stream()
            .filter(other -> other.from >= from && other.repairs(effect.aim().orElseThrow()))
            .mapToLong(FaultWindow::from)
            .min()
            .orElse(end);
    return new FaultWindow(from, Math.max(to, repaired), duration, effect, repeats);
  }

  /** Returns whether this is an admin command that adds, replaces or removes these servers. */
  private boolean repairs(Target lost) {
    return effect instanceof Effect.Order order
        && order.target() instanceof Target.Named targets
        && lost instanceof Target.Named wiped
        && coversWipe(order.ask(), targets.nodes(), wiped.nodes());
  }

  private static boolean coversWipe(Ask ask, List<NodeId> targets, List<NodeId> wiped) {
    return switch (ask) {
      case Ask.Add add -> targets.containsAll(wiped);
      case Ask.Replace replace -> targets.containsAll(wiped);
      case Ask.Remove remove -> targets.containsAll(wiped);
      case Ask.Members members -> targets.stream().noneMatch(wiped::contains);
      case Ask.Transfer transfer -> false;
    };
  }
}
