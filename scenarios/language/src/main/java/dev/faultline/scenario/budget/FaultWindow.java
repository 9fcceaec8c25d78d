package dev.faultline.scenario.budget;

import dev.faultline.fault.AdminRequest;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.GatedRollingRestart;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.simulation.PlannedFault;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * An interval of virtual time in which a fault can be active. Times are in nanoseconds.
 *
 * @param from inclusive
 * @param to exclusive
 * @param duration the maximum duration of one injection
 * @param effect the largest effect of one injection, with groups replaced by their servers
 */
record FaultWindow(long from, long to, long duration, Effect effect, PlannedFault fault) {
  /** The maximum number of injections of a periodic fault that are analyzed. */
  private static final int MAX_INJECTIONS = 10_000;

  /** Returns all fault windows of a run, sorted by start time. */
  static List<FaultWindow> of(RunSettings settings, Budgets budgets) {
    long end = settings.duration().toNanos();
    List<FaultWindow> windows =
        PlannedFaults.of(settings).stream()
            .flatMap(fault -> of(fault, budgets.resolveTarget(fault.effect()), end))
            .map(window -> window.spanningAllBatches(settings.servers(), end))
            .toList();
    List<FaultWindow> commands =
        windows.stream().filter(window -> window.effect instanceof Effect.Order).toList();
    return windows.stream()
        .filter(window -> window.from < end)
        .map(window -> window.untilAdminCommand(commands, end))
        .sorted(Comparator.comparingLong(FaultWindow::from))
        .toList();
  }

  private static Stream<FaultWindow> of(PlannedFault fault, Effect effect, long end) {
    long duration = longest(fault.duration()).orElse(end);
    return starts(fault.start(), end)
        .map(start -> {
          long to =
              longest(fault.statedDuration()).map(length -> start.latest + length).orElse(end);
          return new FaultWindow(start.earliest, Math.min(end, to), duration, effect, fault);
        });
  }

  private static Optional<Long> longest(Optional<DurationRange> range) {
    return range.map(given -> given.max().toNanos());
  }

  private record StartTimes(long earliest, long latest) {}

  /** Returns when a fault can begin. A fact or a disk sync can trigger it at any time. */
  private static Stream<StartTimes> starts(PlannedFault.Start start, long end) {
    return switch (start) {
      case PlannedFault.Once(StartCondition.At(Duration time)) ->
          Stream.of(new StartTimes(time.toNanos(), time.toNanos()));
      case PlannedFault.Once(StartCondition.OnEvent fact) ->
          Stream.of(new StartTimes(fact.offset().toNanos(), end));
      case PlannedFault.Once(StartCondition.OnDisk disk) -> Stream.of(new StartTimes(0, end));
      case PlannedFault.Repeated(FaultRule.Schedule schedule) -> starts(schedule, end);
    };
  }

  private static Stream<StartTimes> starts(FaultRule.Schedule schedule, long end) {
    long from = schedule.from().toNanos();
    long stop = schedule.until().map(Duration::toNanos).orElse(end);
    return switch (schedule) {
      case FaultRule.Every every ->
          LongStream.iterate(
                  from, time -> time < Math.min(stop, end), time -> time + every.period().toNanos())
              .limit(MAX_INJECTIONS)
              .mapToObj(time -> new StartTimes(time, time));
      // These injections can occur at any time, but never overlap each other.
      case FaultRule.AtRandom random -> Stream.of(new StartTimes(from, stop));
      case FaultRule.Each each -> {
        DurationRange after = after(each.trigger());
        yield Stream.of(new StartTimes(from + after.min().toNanos(), stop + after.max().toNanos()));
      }
    };
  }

  private static DurationRange after(FaultRule.Trigger trigger) {
    return switch (trigger) {
      case FaultRule.EventOccurred reported -> reported.after();
      case FaultRule.DiskReached reached -> DurationRange.of(Duration.ZERO);
    };
  }

  /** Extends the window of a rolling restart to its last batch, and aims it at any one batch. */
  private FaultWindow spanningAllBatches(List<NodeId> servers, long end) {
    if (fault.rollingRestart().isEmpty()) {
      return this;
    }
    Effect.RollingRestart rolling = fault.rollingRestart().orElseThrow();
    List<NodeId> targets =
        effect.aim().orElseThrow() instanceof Target.Named(List<NodeId> nodes) ? nodes : servers;
    long lastOffset = rolling.turns(targets, Optional.empty()).getLast().start().toNanos();
    boolean hasFixedTimes =
        fault.start() instanceof PlannedFault.Once(StartCondition.At at)
            && !(fault.stated() instanceof GatedRollingRestart);
    long lastStart = hasFixedTimes ? Math.min(to, from + lastOffset) : to;
    Effect anyBatch = effect.aimedAt(new Target.RandomSets(1, rolling.batches(targets)));
    return new FaultWindow(from, Math.min(end, lastStart + duration), duration, anyBatch, fault);
  }

  /** Returns whether the fault can be injected repeatedly in this window, on different nodes. */
  boolean repeats() {
    return fault.start() instanceof PlannedFault.Repeated(FaultRule.Schedule schedule)
        && !(schedule instanceof FaultRule.Every);
  }

  boolean isWipe() {
    return effect instanceof Effect.Crash crash && crash.wipe();
  }

  boolean isRemoval() {
    return effect instanceof Effect.Order order && order.ask() instanceof AdminRequest.Remove;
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
    return new FaultWindow(from, Math.max(to, repaired), duration, effect, fault);
  }

  /** Returns whether this is an admin command that adds, replaces or removes these servers. */
  private boolean repairs(Target lost) {
    return effect instanceof Effect.Order order
        && order.target() instanceof Target.Named targets
        && lost instanceof Target.Named wiped
        && coversWipe(order.ask(), targets.nodes(), wiped.nodes());
  }

  private static boolean coversWipe(AdminRequest ask, List<NodeId> targets, List<NodeId> wiped) {
    return switch (ask) {
      case AdminRequest.Add add -> targets.containsAll(wiped);
      case AdminRequest.Replace replace -> targets.containsAll(wiped);
      case AdminRequest.Remove remove -> targets.containsAll(wiped);
      case AdminRequest.Members members -> targets.stream().noneMatch(wiped::contains);
      case AdminRequest.Transfer transfer -> false;
    };
  }
}
