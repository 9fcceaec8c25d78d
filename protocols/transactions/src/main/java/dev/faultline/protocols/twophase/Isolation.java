package dev.faultline.protocols.twophase;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.values.UniformlySampled;

/**
 * The isolation level (Berenson et al., "A Critique of ANSI SQL Isolation Levels", SIGMOD 1995).
 */
@UniformlySampled
public enum Isolation {
  /** Two-phase locking: reads and writes hold their locks until the decision. */
  SERIALIZABLE(ConsistencyModel.STRICT_SERIALIZABLE),
  /** Reads see a snapshot as of the transaction's start. It allows write skew. */
  SNAPSHOT_ISOLATION(ConsistencyModel.STRONG_SNAPSHOT_ISOLATION),
  /** Reads see the latest committed values. It also allows lost updates and read skew. */
  READ_COMMITTED(ConsistencyModel.STRONG_READ_COMMITTED);

  private final ConsistencyModel guarantee;

  Isolation(ConsistencyModel guarantee) {
    this.guarantee = guarantee;
  }

  /** Returns the strongest model that holds for arbitrary transactions. */
  public ConsistencyModel guarantee() {
    return guarantee;
  }

  ConcurrencyControl concurrencyControl(TwoPhaseRules rules) {
    return switch (this) {
      case SERIALIZABLE -> new TwoPhaseLocking();
      case SNAPSHOT_ISOLATION -> new SnapshotIsolation(rules);
      case READ_COMMITTED -> new ReadCommitted();
    };
  }
}
