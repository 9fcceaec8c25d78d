package dev.faultline.protocols.blocks.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.protocols.blocks.BlockFact.BecameActive;
import dev.faultline.protocols.blocks.BlockFact.NameNodeStarted;
import dev.faultline.protocols.blocks.BlockFact.SafeModeLeft;
import dev.faultline.protocols.blocks.BlockStoreClusterSetup;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Says when the active name node did not leave safe mode by itself. */
public final class SafeModeCollector implements DiagnosticCollector {
  /** A data node registers, and reports its blocks, within this many heartbeats. */
  private static final int HEARTBEATS_TO_REPORT = 3;

  private final BlockStoreClusterSetup cluster;
  private final long durationNanos;

  /** When each name node that is in safe mode entered it; never iterated. */
  private final Map<NodeId, Long> enteredAt = new HashMap<>();

  private final List<Long> lossTimes = new ArrayList<>();
  private NodeId active;
  private @Nullable SafeModeLeft forcedExit;

  public SafeModeCollector(BlockStoreClusterSetup cluster, long durationNanos) {
    this.cluster = cluster;
    this.durationNanos = durationNanos;
    this.active = cluster.nameNodes().getFirst();
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(NameNodeStarted.class, BecameActive.class, SafeModeLeft.class, Crashed.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (time >= durationNanos) {
      return;
    }
    switch (fact) {
      case NameNodeStarted(boolean safeMode) when safeMode -> enteredAt.put(node, time);
      case BecameActive became -> active = node;
      case SafeModeLeft left -> {
        enteredAt.remove(node);
        if (left.forced() && node.equals(active)) {
          forcedExit = left;
        }
      }
      case Crashed() -> enteredAt.remove(node);
      default -> {}
    }
  }

  @Override
  public void onOperation(long scheduled, long ended, boolean succeeded) {
    if (!succeeded) {
      lossTimes.add(ended);
    }
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    List<Diagnostic> found = new ArrayList<>();
    if (forcedExit != null) {
      found.add(
          BlockStoreDiagnostics.SAFE_MODE_EXIT.of(
              "safe mode lasted until leaveSafeModeAfter ("
                  + Durations.words(cluster.config().leaveSafeModeAfter())
                  + "), with "
                  + forcedExit.reported()
                  + " of "
                  + forcedExit.total()
                  + " blocks reported; HDFS stays in it until the data nodes return or an operator ends it"));
    }
    Long since = enteredAt.get(active);
    long usualNanos =
        cluster.hdfs().safeModeExtension().toNanos()
            + HEARTBEATS_TO_REPORT * cluster.hdfs().heartbeatInterval().toNanos();
    if (since != null
        && Math.min(end, durationNanos) - since > usualNanos
        && hasNotableLossesSince(since)) {
      found.add(
          BlockStoreDiagnostics.SAFE_MODE.of(
              active
                  + " was still in safe mode when the load ended, waiting for blocks to be reported; writes time out, where HDFS gives a SafeModeException"));
    }
    return found;
  }

  private boolean hasNotableLossesSince(long time) {
    long later = lossTimes.stream().filter(ended -> ended >= time).count();
    return later > 0 && 10 * later >= lossTimes.size();
  }
}
