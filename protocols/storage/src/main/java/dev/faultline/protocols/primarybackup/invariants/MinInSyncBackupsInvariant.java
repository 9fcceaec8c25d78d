package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Acknowledged;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.InSync;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that a write is acknowledged only when the required number of in-sync backups have it, or
 * all in-sync backups if there are fewer.
 */
final class MinInSyncBackupsInvariant extends NamedInvariant {
  private final int awaited;

  /** The number of backups on each primary's latest roster; never iterated. */
  private final Map<NodeId, Integer> backups = new HashMap<>();

  MinInSyncBackupsInvariant(int awaited) {
    super(
        ReplicationFactSummarizer.GROUP,
        "second-copy",
        "A write that only the primary has is lost with that one server, which waiting for a backup is meant to prevent.",
        List.of(InSync.class, Acknowledged.class));
    this.awaited = awaited;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case InSync roster -> backups.put(node, roster.servers().size() - 1);
      case Acknowledged write when write.copies().size() <= needed(node) ->
          verdicts.violated(
              List.of(verdicts.sighting()),
              "%s acknowledged %s before %s had it",
              node,
              write.write(),
              needed(node) == 1 ? "a backup" : needed(node) + " backups");
      default -> {}
    }
  }

  private int needed(NodeId primary) {
    return Math.min(awaited, backups.getOrDefault(primary, awaited));
  }
}
