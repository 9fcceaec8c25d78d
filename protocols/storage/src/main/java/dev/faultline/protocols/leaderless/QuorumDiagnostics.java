package dev.faultline.protocols.leaderless;

import dev.faultline.diagnostic.Diagnostic.Kind;
import dev.faultline.diagnostic.DiagnosticType;

/** The types of diagnostic of {@code quorum-store}. */
public final class QuorumDiagnostics {
  public static final DiagnosticType DYNAMIC_SNITCH =
      new DiagnosticType(
          "quorum-store/dynamic-snitch",
          Kind.DIFFERENCE,
          "Reads meet a slow or silent replica, which Cassandra's dynamic snitch would treat differently.");
  public static final DiagnosticType WRITE_SIZE =
      new DiagnosticType(
          "quorum-store/write-size", Kind.DIFFERENCE, "Writes are larger than Cassandra accepts.");
  public static final DiagnosticType CLOCK_SKEW =
      new DiagnosticType(
          "quorum-store/clock-skew",
          Kind.DIFFERENCE,
          "Clocks differ by so much that Cassandra would drop writes.");
  public static final DiagnosticType DISK_FAULT =
      new DiagnosticType(
          "quorum-store/disk-fault",
          Kind.DIFFERENCE,
          "A slow, corrupt, full or failed disk would harm Cassandra more.");
  public static final DiagnosticType SIMPLE_CLIENT =
      new DiagnosticType(
          "quorum-store/simple-client",
          Kind.DIFFERENCE,
          "Clients without the Java driver failed over sooner than it would.");
  public static final DiagnosticType COORDINATOR_THREADS =
      new DiagnosticType(
          "quorum-store/coordinator-threads",
          Kind.DIFFERENCE,
          "A coordinator had more open requests than Cassandra has threads for.");
  public static final DiagnosticType RESTART_TIME =
      new DiagnosticType(
          "quorum-store/restart-time",
          Kind.DIFFERENCE,
          "Requests were refused while a server was down, and Cassandra would take longer to start.");
  public static final DiagnosticType PEERS_AFTER_RESTART =
      new DiagnosticType(
          "quorum-store/peers-after-restart",
          Kind.DIFFERENCE,
          "Requests timed out at a restarted server, where Cassandra would refuse them at once.");
  public static final DiagnosticType HINT_DELIVERY =
      new DiagnosticType(
          "quorum-store/hint-delivery",
          Kind.DIFFERENCE,
          "Cassandra's hints would take longer to deliver, or slow requests down.");
  public static final DiagnosticType REPAIR =
      new DiagnosticType(
          "quorum-store/repair",
          Kind.DIFFERENCE,
          "Cassandra's repair would have failed, or slowed requests down.");
  public static final DiagnosticType STREAMING =
      new DiagnosticType(
          "quorum-store/streaming",
          Kind.DIFFERENCE,
          "Ranges moved, with only the rows that the run wrote.");
  public static final DiagnosticType EARLY_PURGE =
      new DiagnosticType(
          "quorum-store/early-purge",
          Kind.DIFFERENCE,
          "Deletes were undone after a purge for which Cassandra would have waited.");
  public static final DiagnosticType BLOCKED_MEMBERSHIP_CHANGE =
      new DiagnosticType(
          "quorum-store/blocked-membership-change",
          Kind.DIFFERENCE,
          "A membership change waited for a server that is down or has lost its disk.");
  public static final DiagnosticType WIPED_SERVER =
      new DiagnosticType(
          "quorum-store/wiped-server",
          Kind.EXPLANATION,
          "A server lost its disk and was not replaced.");
  public static final DiagnosticType DRIVER_ERROR =
      new DiagnosticType(
          "quorum-store/driver-error",
          Kind.EXPLANATION,
          "A timeout, connection or limit of the driver explains at least a tenth of the failed requests.");
  public static final DiagnosticType OVERLOAD =
      new DiagnosticType(
          "quorum-store/overload",
          Kind.EXPLANATION,
          "Requests that replicas dropped can account for at least a tenth of the failed ones.");
  public static final DiagnosticType LOST_WRITES =
      new DiagnosticType(
          "quorum-store/lost-writes",
          Kind.EXPLANATION,
          "Timestamps, an unsynced commit log or a dead server explain at least a tenth of the lost writes or updates.");
  public static final DiagnosticType FAILED_PROBES =
      new DiagnosticType(
          "quorum-store/failed-probes",
          Kind.WEAK_EVIDENCE,
          "The freshness figures leave out more than 0.1 % of the probes, because they failed.");

  private QuorumDiagnostics() {}
}
