package dev.faultline.fault;

import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Makes each sync that begins during the fault take a time, unless it takes longer anyway. */
public record SlowSyncs(Target target, Duration time) implements Effect {
  public SlowSyncs {
    Require.positive("sync", time);
    Require.withinADay("sync", time);
  }

  /** Returns whether an effect slows syncs, by a factor or to a time. */
  public static boolean isSlowDisk(Effect effect) {
    return effect instanceof Effect.SlowDisk || effect instanceof SlowSyncs;
  }

  @Override
  public FaultKind kind() {
    return FaultKind.DISK;
  }

  @Override
  public String label(String names) {
    return "slow disk " + names;
  }

  @Override
  public Effects.Undo begin(Effects world, List<NodeId> nodes, Consumer<FaultEnd> whenOver) {
    return world.slowdowns().slowSyncs(nodes, time.toNanos());
  }
}
