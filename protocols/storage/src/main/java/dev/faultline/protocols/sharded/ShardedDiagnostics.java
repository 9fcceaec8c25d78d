package dev.faultline.protocols.sharded;

import dev.faultline.diagnostic.Diagnostic.Kind;
import dev.faultline.diagnostic.DiagnosticType;

/** The types of diagnostic of {@code sharded-store}. */
public final class ShardedDiagnostics {
  public static final DiagnosticType FAILOVER_TIME =
      new DiagnosticType(
          "sharded-store/failover-time",
          Kind.DIFFERENCE,
          "Shards changed their leader sooner than TiKV or CockroachDB would.");
  public static final DiagnosticType HAND_OVER =
      new DiagnosticType(
          "sharded-store/hand-over",
          Kind.DIFFERENCE,
          "A stopped server handed over its shards, which older versions of TiKV do not.");
  public static final DiagnosticType DIRECTORY =
      new DiagnosticType(
          "sharded-store/directory",
          Kind.DIFFERENCE,
          "A fault hits the directory or most servers, on which TiDB and CockroachDB depend more.");
  public static final DiagnosticType DEAD_SERVER =
      new DiagnosticType(
          "sharded-store/dead-server",
          Kind.DIFFERENCE,
          "A server was down for so long that CockroachDB would have replaced its replicas.");
  public static final DiagnosticType MOVE_COST =
      new DiagnosticType(
          "sharded-store/move-cost",
          Kind.DIFFERENCE,
          "Shards moved, which costs TiKV and CockroachDB more than bandwidth.");
  public static final DiagnosticType WRITE_COST =
      new DiagnosticType(
          "sharded-store/write-cost",
          Kind.DIFFERENCE,
          "TiKV and CockroachDB would reject the writes, or reach a lower rate of them.");
  public static final DiagnosticType CLOCK_SKEW =
      new DiagnosticType(
          "sharded-store/clock-skew",
          Kind.DIFFERENCE,
          "Clocks differ by so much that CockroachDB would end a node.");
  public static final DiagnosticType PARTIAL_PARTITION =
      new DiagnosticType(
          "sharded-store/partial-partition",
          Kind.DIFFERENCE,
          "A partition is partial or one-way, which older versions of CockroachDB do not survive.");
  public static final DiagnosticType CORRUPTION =
      new DiagnosticType(
          "sharded-store/corruption",
          Kind.DIFFERENCE,
          "A disk is corrupted, which TiKV and CockroachDB would find sooner.");
  public static final DiagnosticType UNFINISHED_MOVES =
      new DiagnosticType(
          "sharded-store/unfinished-moves",
          Kind.WEAK_EVIDENCE,
          "The load ended while shards were moving.");
  public static final DiagnosticType SKIPPED_CHANGE =
      new DiagnosticType(
          "sharded-store/skipped-change",
          Kind.NO_EFFECT,
          "An entry of `schedule` would change nothing, or names a removed server.");

  private ShardedDiagnostics() {}
}
