package dev.faultline.protocols.primarybackup;

import dev.faultline.values.NodeId;
import java.util.List;

/** The safety rules of replication and failover. A flaw overrides one method. */
public class PrimaryBackupRules {
  /**
   * Returns whether a server may be promoted. It must be in sync, because only in-sync servers have
   * every write that a synchronous primary acknowledged (PacificA).
   */
  protected boolean mayTakeOver(NodeId server, GroupConfiguration roster) {
    return roster.inSync().contains(server);
  }

  /** Fencing: a node that knows of a later epoch rejects the primary, which then steps down. */
  protected boolean isFenced(long epoch, long latest) {
    return epoch < latest;
  }

  /**
   * An asynchronous primary responds only while it holds its lease. Backups cannot fence it, so it
   * must stop by itself before the monitors grant another epoch.
   */
  protected boolean mayAnswerAlone(boolean holdsLease) {
    return holdsLease;
  }

  /** A synchronous primary waits for all backups that are or may now be in sync (PacificA). */
  protected boolean allHaveIt(int confirmed, int awaited) {
    return confirmed == awaited;
  }

  /** A semi-synchronous primary waits for one backup that is in sync, if there is any. */
  protected boolean anotherHasIt(int confirmed, int inSync) {
    return confirmed > 0 || inSync == 0;
  }

  /** A primary that needs several acknowledgements waits for them, or for all in-sync backups. */
  protected boolean enoughHaveIt(int confirmed, int inSync, int wanted) {
    return wanted == 1 ? anotherHasIt(confirmed, inSync) : confirmed >= Math.min(wanted, inSync);
  }

  /** A candidate yields to a server with a more recent log, which may hold a write's only copy. */
  protected boolean givesWay(Position own, Position other) {
    return other.isAfter(own);
  }

  /**
   * Returns whether a candidate may take over although the {@code silent} servers have not
   * responded. A semi-synchronous primary and any one backup can acknowledge writes that no other
   * server has, so the candidate must fence that primary or all of its backups.
   */
  protected boolean hasHeardEnough(Mode mode, GroupConfiguration roster, List<NodeId> silent) {
    return mode != Mode.SEMI_SYNCHRONOUS
        || !silent.contains(roster.primary())
        || silent.size() == 1;
  }

  /**
   * Returns whether a candidate may take over although the {@code silent} servers have not
   * responded. If a write needs k backups, the primary and k - 1 backups may be silent: they cannot
   * acknowledge a write by themselves, and each acknowledged write is on one of the other servers.
   */
  protected boolean hasHeardEnough(
      Mode mode, GroupConfiguration roster, List<NodeId> silent, int awaitedBackups) {
    return hasHeardEnough(mode, roster, silent)
        || (awaitedBackups > 1 && silent.size() <= awaitedBackups);
  }

  /** Deduplication: a retried write is executed only once. */
  protected boolean executes(boolean executedBefore) {
    return !executedBefore;
  }
}
