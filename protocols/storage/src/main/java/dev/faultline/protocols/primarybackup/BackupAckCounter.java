package dev.faultline.protocols.primarybackup;

import java.util.Collection;
import java.util.function.Predicate;

/**
 * Counts the backups that meet a condition, such as having a write. The counts are updated
 * incrementally, so that each response takes constant time, whatever the size of the group.
 */
final class BackupAckCounter {
  private final ServerContext node;
  private final PrimaryLease lease;
  private final Predicate<BackupProgress> confirmed;
  private final Count inSync = new Count();
  private final Count proposed = new Count();

  /** Counts the backups that are on the current or the proposed roster, or are catching up. */
  private final Count awaited = new Count();

  private static final class Count {
    private int all;
    private int confirming;

    void add(int weight, boolean confirms) {
      all += weight;
      confirming += confirms ? weight : 0;
    }
  }

  /** Counts the given backups. The counts are valid until a roster changes. */
  BackupAckCounter(
      ServerContext node,
      PrimaryLease lease,
      Collection<BackupProgress> backups,
      Predicate<BackupProgress> confirmed) {
    this.node = node;
    this.lease = lease;
    this.confirmed = confirmed;
    backups.forEach(backup -> count(backup, 1));
  }

  /** Uncounts a backup (weight -1) before its state changes, or counts it (1) afterwards. */
  void count(BackupProgress backup, int weight) {
    boolean confirms = confirmed.test(backup);
    boolean isInSync = lease.isInSync(backup.id());
    boolean isProposed = lease.isProposed(backup.id());
    inSync.add(isInSync ? weight : 0, confirms);
    proposed.add(isProposed ? weight : 0, confirms);
    awaited.add(isInSync || isProposed || backup.follows() ? weight : 0, confirms);
  }

  /**
   * Returns whether enough backups meet the condition for the primary to respond. There must be
   * enough on the current roster and on the proposed one, since a successor could find either, and
   * also when the backups that are catching up are included.
   */
  boolean areSufficient() {
    return switch (node.config().mode()) {
      case SYNCHRONOUS -> node.rules().allHaveIt(awaited.confirming, awaited.all);
      case SEMI_SYNCHRONOUS -> isEnough(inSync) && isEnough(proposed) && isEnough(awaited);
      case ASYNCHRONOUS -> node.rules().mayAnswerAlone(lease.holdsLease());
    };
  }

  private boolean isEnough(Count count) {
    return node.rules().enoughHaveIt(count.confirming, count.all, node.config().awaitedBackups());
  }
}
