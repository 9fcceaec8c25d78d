package dev.faultline.protocols.coordination;

/**
 * The rules of watches and recipes, one method each, with their sources: the programmer's guide of
 * ZooKeeper, "Watches", and its "Recipes and Solutions". A flawed variant overrides the one rule
 * that it breaks.
 */
public class CoordinationRules {
  /**
   * Servers keep a notice until its client has handed it on: a message may be lost, a leader too.
   */
  public boolean keepsNotices() {
    return true;
  }

  /**
   * A client hands on notices in the order of the changes (guide).
   *
   * @param delivered the number of the last one that it handed on
   */
  public boolean isNext(long number, long delivered) {
    return number == delivered + 1;
  }

  /**
   * A contender whose entry is gone has no place in line, whoever is ahead of it or not. It went
   * with its session (etcd issue 9921).
   */
  public boolean isInLine(boolean entryIsThere) {
    return entryIsThere;
  }

  /**
   * The winner of an election acts only while its own clock says that its session cannot have
   * ended: it may be the last to hear of that.
   */
  public boolean mayLead(boolean leaseIsRunning) {
    return leaseIsRunning;
  }

  /** An answer is served from a cache for its time to live, counted from when it was asked for. */
  public boolean isFresh(long ageNanos, long timeToLiveNanos) {
    return ageNanos < timeToLiveNanos;
  }
}
