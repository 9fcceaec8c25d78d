package dev.faultline.simulation;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.PartitionNemesis;
import dev.faultline.fault.RollingRestarts;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * One of the {@link PlannedFaults}: a fault as the scenario states it, and what it expands to.
 *
 * @param stated the effect as written
 * @param statedDuration the value of {@code for}; empty for the rest of the fault phase
 * @param effects what it can inject, never a rolling restart or a nemesis. They are alternatives,
 *     and the first affects the most nodes
 * @param duration the shortest and longest time for which one of the effects lasts; empty for the
 *     rest of the fault phase
 */
public record PlannedFault(
    Start start,
    Effect stated,
    Optional<DurationRange> statedDuration,
    List<Effect> effects,
    Optional<DurationRange> duration) {
  /** When a fault begins. */
  public sealed interface Start {}

  public record Once(StartCondition anchor) implements Start {}

  public record Repeated(FaultRule.Schedule schedule) implements Start {}

  /** Expands a fault for a system with this number of members. */
  static PlannedFault of(
      Start start, Effect stated, Optional<DurationRange> statedDuration, int members) {
    if (stated instanceof PartitionNemesis nemesis) {
      return new PlannedFault(
          start,
          stated,
          statedDuration,
          nemesis.partitions(members),
          Optional.of(nemesis.lengths(statedDuration)));
    }
    return new PlannedFault(
        start,
        stated,
        statedDuration,
        List.of(RollingRestarts.stepOf(stated)),
        RollingRestarts.in(stated)
            .map(restart -> DurationRange.of(restart.down()))
            .or(() -> statedDuration));
  }

  /** Returns the one of the {@link #effects} that affects the most nodes. */
  public Effect effect() {
    return effects.getFirst();
  }

  public Optional<Effect.RollingRestart> rollingRestart() {
    return RollingRestarts.in(stated);
  }

  /** Returns the target, if any; {@code reporter} becomes the node that the trigger names. */
  public Optional<Target> target() {
    return effect()
        .aim()
        .map(target ->
            target instanceof Target.Reporter && reporter().isPresent()
                ? new Target.Named(reporter().stream().toList())
                : target);
  }

  private Optional<NodeId> reporter() {
    return switch (start) {
      case Once(StartCondition.OnEvent fact) -> fact.node();
      case Once(StartCondition.OnDisk disk) -> disk.node();
      case Repeated(FaultRule.Each each) -> each.trigger().node();
      default -> Optional.empty();
    };
  }

  /** Returns the degradation of links, if this is a {@code network} fault. */
  public Optional<Effect.Noise> network() {
    return stated instanceof Effect.Noise noise ? Optional.of(noise) : Optional.empty();
  }

  public boolean corruptsMessages() {
    return network().flatMap(Effect.Noise::corrupt).isPresent()
        || (stated instanceof Effect.MessageFault fault
            && fault.fate() instanceof Effect.Fate.Corrupt);
  }

  /** Returns whether it fills disks or makes their syncs fail. */
  public boolean breaksDisks() {
    return stated instanceof Effect.FullDisk || stated instanceof Effect.FailSyncs;
  }
}
