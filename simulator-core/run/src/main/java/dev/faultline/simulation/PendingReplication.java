package dev.faultline.simulation;

/**
 * The replication work that stands between a system and quiescence. A protocol cannot declare how
 * long it takes, because that depends on the scenario's service time.
 *
 * @param writes acknowledged writes, such as hints, that have not reached their owners
 * @param lag log entries that replicas have yet to copy
 */
record PendingReplication(long writes, long lag) {
  static PendingReplication of(Simulation simulation) {
    return new PendingReplication(
        simulation.metrics().unsettledWrites(), simulation.judges().replicationLag());
  }

  /**
   * Returns whether the wait that led to this state has to be repeated. The last delivered write
   * needs another wait too, to be replicated.
   *
   * @param isFirst whether it was the first wait, in which open operations may still add work, and
   *     restarted servers start transfers that its time limit did not allow for
   */
  boolean needsAnotherWait(PendingReplication before, boolean isFirst) {
    if (isFirst && (writes > 0 || lag > 0)) {
      return true;
    }
    return writes == before.writes ? lag > 0 && lag < before.lag : writes < before.writes;
  }
}
