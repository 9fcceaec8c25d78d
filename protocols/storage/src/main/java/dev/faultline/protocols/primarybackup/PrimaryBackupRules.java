package dev.faultline.protocols.primarybackup;

import dev.faultline.values.NodeId;
import java.util.List;

/** The rules of failover, a method each. A flawed variant overrides one. */
public class PrimaryBackupRules {
  /** Only who is in sync has all that a synchronous primary acknowledged (PacificA). */
  protected boolean mayTakeOver(NodeId server, Roster roster) {
    return roster.inSync().contains(server);
  }

  /** Fencing: a primary is refused, and steps down, where a later epoch is known. */
  protected boolean isFenced(long epoch, long latest) {
    return epoch < latest;
  }

  /**
   * No backup can stop a primary that waits for none. So it stops by itself, before the monitors
   * grant another epoch.
   */
  protected boolean mayAnswerAlone(boolean holdsLease) {
    return holdsLease;
  }

  /** A synchronous primary waits for all that are in sync, or may be by now (PacificA). */
  protected boolean allHaveIt(int confirmed, int awaited) {
    return confirmed == awaited;
  }

  /** A semi-synchronous primary waits for one backup that is in sync, if there is any. */
  protected boolean anotherHasIt(int confirmed, int inSync) {
    return confirmed > 0 || inSync == 0;
  }

  /** One that wants several confirmations waits for so many, or for all if fewer are in sync. */
  protected boolean enoughHaveIt(int confirmed, int inSync, int wanted) {
    return wanted == 1 ? anotherHasIt(confirmed, inSync) : confirmed >= Math.min(wanted, inSync);
  }

  /**
   * A candidate gives way to a server with a later log, which may hold the only copy of a write.
   */
  protected boolean givesWay(Position own, Position other) {
    return other.isAfter(own);
  }

  /**
   * A semi-synchronous primary and any one backup can acknowledge writes that nobody else has. So a
   * candidate has to fence that primary, or all of its backups.
   */
  protected boolean hasHeardEnough(Mode mode, Roster roster, List<NodeId> silent) {
    return mode != Mode.SEMI_SYNCHRONOUS
        || !silent.contains(roster.primary())
        || silent.size() == 1;
  }

  /**
   * Where a write takes k backups, the primary and k - 1 of them may stay silent: those cannot
   * acknowledge anything, and one of the others has each write.
   */
  protected boolean hasHeardEnough(
      Mode mode, Roster roster, List<NodeId> silent, int awaitedBackups) {
    return hasHeardEnough(mode, roster, silent)
        || (awaitedBackups > 1 && silent.size() <= awaitedBackups);
  }

  /** A write that is sent again takes effect once. */
  protected boolean executes(boolean executedBefore) {
    return !executedBefore;
  }
}
