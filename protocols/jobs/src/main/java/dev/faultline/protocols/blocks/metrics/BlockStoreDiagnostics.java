package dev.faultline.protocols.blocks.metrics;

import dev.faultline.diagnostic.Diagnostic.Kind;
import dev.faultline.diagnostic.DiagnosticType;

/** The types of diagnostic of a block store, alone or under another system. */
public final class BlockStoreDiagnostics {
  public static final DiagnosticType TRANSFER_RATE =
      new DiagnosticType(
          "block-store/transfer-rate",
          Kind.DIFFERENCE,
          "Latency or loss would slow the transfers of HDFS down.");
  public static final DiagnosticType NAME_NODE_DISK =
      new DiagnosticType(
          "block-store/name-node-disk",
          Kind.DIFFERENCE,
          "A fault can fill or wipe a name node's disk, which would stop HDFS.");
  public static final DiagnosticType FAILOVER_TIME =
      new DiagnosticType(
          "block-store/failover-time",
          Kind.DIFFERENCE,
          "A name node took over after `failoverTimeout`, without fencing.");
  public static final DiagnosticType NAME_NODE_RESTART =
      new DiagnosticType(
          "block-store/name-node-restart",
          Kind.DIFFERENCE,
          "A name node restarted without the time to load its image.");
  public static final DiagnosticType WAITING_CLIENTS =
      new DiagnosticType(
          "block-store/waiting-clients",
          Kind.DIFFERENCE,
          "Clients waited for a name node, where those of HDFS fail.");
  public static final DiagnosticType JOURNAL_TIMEOUT =
      new DiagnosticType(
          "block-store/journal-timeout",
          Kind.DIFFERENCE,
          "A name node resumed after 20 s or more without a quorum of journal nodes.");
  public static final DiagnosticType UNSYNCED_REPLICAS =
      new DiagnosticType(
          "block-store/unsynced-replicas",
          Kind.DIFFERENCE,
          "As many data nodes as a block has replicas went down within 30 s of a write.");
  public static final DiagnosticType LEASE_RECOVERY =
      new DiagnosticType(
          "block-store/lease-recovery",
          Kind.DIFFERENCE,
          "An append took over an expired lease at once.");
  public static final DiagnosticType SCANNER_RATE =
      new DiagnosticType(
          "block-store/scanner-rate",
          Kind.DIFFERENCE,
          "The block scanner found corruption at a rate above the limit of HDFS.");
  public static final DiagnosticType SAFE_MODE_EXIT =
      new DiagnosticType(
          "block-store/safe-mode-exit", Kind.DIFFERENCE, "`leaveSafeModeAfter` ended safe mode.");
  public static final DiagnosticType SAFE_MODE =
      new DiagnosticType(
          "block-store/safe-mode",
          Kind.EXPLANATION,
          "A tenth or more of the losses came in a safe mode that lasted until the end of the load.");
  public static final DiagnosticType DEGRADED_WRITES =
      new DiagnosticType(
          "block-store/degraded-writes",
          Kind.EXPLANATION,
          "Writes with too few replicas can account for a tenth or more of the lost blocks.");
  public static final DiagnosticType UNREPAIRED_BLOCKS =
      new DiagnosticType(
          "block-store/unrepaired-blocks",
          Kind.WEAK_EVIDENCE,
          "Blocks were lost, and `repairTime` covers only the others.");
  public static final DiagnosticType LOSS_ASSUMPTION =
      new DiagnosticType(
          "block-store/loss-assumption",
          Kind.EXPLANATION,
          "`failTogether` or `placement` asks for the risk of a loss, which assumes a random failure.");

  private BlockStoreDiagnostics() {}
}
