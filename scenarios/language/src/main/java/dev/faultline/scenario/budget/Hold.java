package dev.faultline.scenario.budget;

import dev.faultline.fault.Anchor;
import dev.faultline.fault.Ask;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.Target;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A stretch of virtual time in which a fault can have hold of the system.
 *
 * @param from nanoseconds, included
 * @param to nanoseconds, excluded
 * @param lasts for how many nanoseconds each strike lasts at most
 * @param repeats can the fault strike more than once in it, on other nodes each time?
 */
record Hold(long from, long to, long lasts, Effect effect, boolean repeats) {
  /** Of a regular rule so many strikes are looked at, which are all of them in practice. */
  private static final int MOST_STRIKES = 10_000;

  /** Every stretch of a run, by its beginning. */
  static List<Hold> of(RunSettings settings, Budgets budgets) {
    long end = settings.duration().toNanos();
    List<Hold> holds = new ArrayList<>();
    for (FaultAction action : settings.actions()) {
      boolean isAtTime = action.anchor() instanceof Anchor.At;
      holds.add(of(action, end).aimedBy(budgets).turnByTurn(settings.servers(), end, isAtTime));
    }
    if (!settings.replayed()) {
      settings.rules().forEach(rule -> add(rule, end, holds));
    }
    holds.replaceAll(hold -> hold.aimedBy(budgets).turnByTurn(settings.servers(), end, false));
    List<Hold> orders = holds.stream().filter(Hold::isOrder).toList();
    return holds.stream()
        .filter(hold -> hold.from < end)
        .map(hold -> hold.untilOrdered(orders, end))
        .sorted(Comparator.comparingLong(Hold::from))
        .toList();
  }

  private Hold aimedBy(Budgets budgets) {
    return new Hold(from, to, lasts, budgets.settled(effect), repeats);
  }

  /** A rolling restart has hold of one batch at a time, until its last turn is over. */
  private Hold turnByTurn(List<NodeId> servers, long end, boolean isAtTime) {
    if (!(effect instanceof Effect.RollingRestart rolling)) {
      return this;
    }
    List<List<NodeId>> batches = batches(rolling, servers);
    long down = rolling.down().toNanos();
    double turns = (double) (batches.size() - 1) * (double) rolling.every().toNanos();
    long lastTurn = isAtTime ? (long) Math.min((double) to, (double) from + turns) : to;
    long until = Math.min(end, lastTurn + down);
    return new Hold(from, until, down, anyTurn(rolling, servers), repeats);
  }

  /** The effect that stands for all turns of a rolling restart. */
  static Effect anyTurn(Effect.RollingRestart rolling, List<NodeId> servers) {
    return rolling.each().aimedAt(new Target.RandomSets(1, batches(rolling, servers)));
  }

  private static List<List<NodeId>> batches(Effect.RollingRestart rolling, List<NodeId> servers) {
    Target target = rolling.aim().orElseThrow();
    return rolling.batches(target instanceof Target.Named(List<NodeId> nodes) ? nodes : servers);
  }

  /** What waits for a fact or a disk can strike at any time. */
  private static Hold of(FaultAction action, long end) {
    long lasts = length(action.lasts(), end);
    return switch (action.anchor()) {
      case Anchor.At(Duration time) ->
          new Hold(
              time.toNanos(),
              until(time.toNanos(), action.lasts(), end),
              lasts,
              action.effect(),
              false);
      case Anchor.OnFact onFact ->
          new Hold(onFact.offset().toNanos(), end, lasts, action.effect(), false);
      case Anchor.OnDisk onDisk -> new Hold(0, end, lasts, action.effect(), false);
    };
  }

  private static void add(FaultRule rule, long end, List<Hold> holds) {
    Optional<Duration> lasts = rule.lasts().map(DurationRange::max);
    long stop = rule.schedule().until().map(Duration::toNanos).orElse(end);
    long from = rule.schedule().from().toNanos();
    long each = length(lasts, end);
    switch (rule.schedule()) {
      case FaultRule.Every every -> {
        long period = every.period().toNanos();
        for (int i = 0; i < MOST_STRIKES && from + i * period < Math.min(stop, end); i++) {
          long strike = from + i * period;
          holds.add(new Hold(strike, until(strike, lasts, end), each, rule.effect(), false));
        }
      }
      // The next strike waits for the end of the last: one at a time, at any time.
      case FaultRule.AtRandom random ->
          holds.add(new Hold(from, until(stop, lasts, end), each, rule.effect(), true));
      case FaultRule.Each whenever -> {
        DurationRange after = after(whenever.trigger());
        long latest = stop + after.max().toNanos();
        holds.add(
            new Hold(
                from + after.min().toNanos(),
                until(latest, lasts, end),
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

  private static long until(long from, Optional<Duration> lasts, long end) {
    return lasts.map(duration -> Math.min(end, from + duration.toNanos())).orElse(end);
  }

  /** A strike without an end lasts for the rest of the run. */
  private static long length(Optional<Duration> lasts, long end) {
    return lasts.map(Duration::toNanos).orElse(end);
  }

  /** When it begins, as a sentence says it: {@code 3 s}. */
  String beginning() {
    return Durations.words(Duration.ofNanos(from));
  }

  /** Does it take disks? */
  boolean isWipe() {
    return effect instanceof Effect.Crash crash && crash.wipe();
  }

  private boolean isOrder() {
    return effect instanceof Effect.Order;
  }

  /** Does it take members out? */
  boolean isRemoval() {
    return effect instanceof Effect.Order order && order.ask() instanceof Ask.Remove;
  }

  /** A server that lost its disk is out until an order names it, or for good. */
  private Hold untilOrdered(List<Hold> orders, long end) {
    if (!isWipe()) {
      return this;
    }
    long ordered =
        orders.stream()
            .filter(other -> other.from >= from && other.names(effect.aim().orElseThrow()))
            .mapToLong(Hold::from)
            .min()
            .orElse(end);
    return new Hold(from, Math.max(to, ordered), lasts, effect, repeats);
  }

  /** Is it an order after which no server of a target is expected to have its old disk? */
  private boolean names(Target lost) {
    return effect instanceof Effect.Order order
        && order.target() instanceof Target.Named ordered
        && lost instanceof Target.Named wiped
        && settles(order.ask(), ordered.nodes(), wiped.nodes());
  }

  private static boolean settles(Ask ask, List<NodeId> ordered, List<NodeId> wiped) {
    return switch (ask) {
      case Ask.Add add -> ordered.containsAll(wiped);
      case Ask.Replace replace -> ordered.containsAll(wiped);
      case Ask.Remove remove -> ordered.containsAll(wiped);
      case Ask.Members members -> ordered.stream().noneMatch(wiped::contains);
      case Ask.Transfer transfer -> false;
    };
  }
}
