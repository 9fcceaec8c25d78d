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
        simulation.metrics().watch().unsettledWrites(), simulation.judges().replicationLag());
  }

  /**
   * Returns whether the wait that led to this state has to be repeated. The last delivered write
   * needs another wait too, to be replicated.
   *
   * @param isFirst whether it was the first wait, in which open operations may still add work
   */
  boolean needsAnotherWait(PendingReplication before, boolean isFirst) {
    boolean isDraining = writes < before.writes || (lag > 0 && lag < before.lag);
    return isDraining || (isFirst && (writes > before.writes || lag > before.lag));
  }
}
