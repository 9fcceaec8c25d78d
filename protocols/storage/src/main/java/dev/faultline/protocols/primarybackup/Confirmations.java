package dev.faultline.protocols.primarybackup;

import java.util.Collection;
import java.util.function.Predicate;

/**
 * Counts the backups that meet a condition, such as having a write. It is kept up to date backup by
 * backup, so that an answer of one costs the same in a group of any size.
 */
final class Confirmations {
  private final Seat seat;
  private final Mandate mandate;
  private final Predicate<Backup> confirmed;
  private final Count inSync = new Count();
  private final Count proposed = new Count();

  /** Those on either roster, and those that are catching up. */
  private final Count awaited = new Count();

  private static final class Count {
    private int all;
    private int confirming;

    void add(int times, boolean confirms) {
      all += times;
      confirming += confirms ? times : 0;
    }
  }

  /** Valid until a roster changes. */
  Confirmations(
      Seat seat, Mandate mandate, Collection<Backup> backups, Predicate<Backup> confirmed) {
    this.seat = seat;
    this.mandate = mandate;
    this.confirmed = confirmed;
    backups.forEach(backup -> count(backup, 1));
  }

  /**
   * Counts a backup, or takes it out.
   *
   * @param times -1 before the backup changes, 1 afterwards
   */
  void count(Backup backup, int times) {
    boolean confirms = confirmed.test(backup);
    boolean isInSync = mandate.isInSync(backup.id());
    boolean isProposed = mandate.isProposed(backup.id());
    inSync.add(isInSync ? times : 0, confirms);
    proposed.add(isProposed ? times : 0, confirms);
    awaited.add(isInSync || isProposed || backup.follows() ? times : 0, confirms);
  }

  /**
   * May the primary answer? That has to hold by both rosters that a successor can find, and for
   * backups that are catching up.
   */
  boolean suffice() {
    return switch (seat.config().mode()) {
      case SYNCHRONOUS -> seat.rules().allHaveIt(awaited.confirming, awaited.all);
      case SEMI_SYNCHRONOUS -> isEnough(inSync) && isEnough(proposed) && isEnough(awaited);
      case ASYNCHRONOUS -> seat.rules().mayAnswerAlone(mandate.holdsLease());
    };
  }

  private boolean isEnough(Count count) {
    return seat.rules().enoughHaveIt(count.confirming, count.all, seat.config().awaitedBackups());
  }
}
