package dev.faultline.protocols.blocks.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.blocks.BlockFact.ExcessChosen;
import dev.faultline.protocols.blocks.BlockFact.NameNodeStarted;
import dev.faultline.protocols.blocks.BlockFact.ReplicationScheduled;
import dev.faultline.protocols.blocks.BlockFact.SafeModeLeft;
import dev.faultline.protocols.blocks.config.HdfsConfig;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks that a restarted name node repairs nothing until the threshold and the extension have
 * passed.
 */
final class SafeModeInvariant extends NamedInvariant {
  private final HdfsConfig hdfs;
  private final Set<NodeId> started = new HashSet<>();
  private final Set<NodeId> inSafeMode = new HashSet<>();

  SafeModeInvariant(HdfsConfig hdfs) {
    super(
        BlockFactSummarizer.GROUP,
        "safe-mode",
        "A restarted name node knows no replicas. If it acts before the block reports have arrived, it copies blocks that need no repair.",
        List.of(
            NameNodeStarted.class,
            SafeModeLeft.class,
            ReplicationScheduled.class,
            ExcessChosen.class));
    this.hdfs = hdfs;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof NameNodeStarted start) {
      if (!started.add(node) || start.safeMode()) {
        inSafeMode.add(node);
      }
    } else if (fact instanceof SafeModeLeft left) {
      inSafeMode.remove(node);
      if (!left.forced()) {
        checkExit(left, node, verdicts);
      }
    } else if (inSafeMode.contains(node)) {
      violated(verdicts, "%s copies or deletes replicas in safe mode", node);
    }
  }

  private void checkExit(SafeModeLeft left, NodeId node, Verdicts verdicts) {
    if (left.reported() < (long) (left.total() * hdfs.safeModeThreshold().value())) {
      violated(
          verdicts,
          ViolationMessage.of(
              "%s left safe mode with only %d of %d blocks reported, which is below the safe mode threshold",
              node, left.reported(), left.total()));
    } else if (left.extensionNanos() < hdfs.safeModeExtension().toNanos()) {
      violated(
          verdicts,
          ViolationMessage.of(
              "%s left safe mode before dfs.namenode.safemode.extension had passed", node));
    }
  }
}
