package dev.faultline.protocols.coordination;

/**
 * The decisions of watches and recipes, one method each, after "Watches" in ZooKeeper's
 * programmer's guide and its "Recipes and Solutions". A flaw overrides the one rule that it breaks.
 */
public class CoordinationRules {
  /**
   * Returns whether servers retain a watch notification until the client has delivered it. They
   * must, so that it survives message loss and failover.
   */
  public boolean keepsNotices() {
    return true;
  }

  /**
   * Returns whether the notification with this number is the next to deliver. A client delivers
   * notifications in the order of the changes (ZooKeeper's guide).
   *
   * @param delivered the number of the last notification that the client delivered
   */
  public boolean isNext(long number, long delivered) {
    return number == delivered + 1;
  }

  /**
   * Returns whether a contender is still queued. It is not if its entry was deleted with its
   * session, even if it has no predecessor (etcd issue 9921).
   */
  public boolean isInLine(boolean entryIsThere) {
    return entryIsThere;
  }

  /**
   * The winner of an election acts only while its own clock shows that its session cannot have
   * expired, because it may be notified of the expiry too late.
   */
  public boolean mayLead(boolean leaseIsRunning) {
    return leaseIsRunning;
  }

  /** A cached response is valid for its time to live, counted from when the request was sent. */
  public boolean isFresh(long ageNanos, long timeToLiveNanos) {
    return ageNanos < timeToLiveNanos;
  }
}
