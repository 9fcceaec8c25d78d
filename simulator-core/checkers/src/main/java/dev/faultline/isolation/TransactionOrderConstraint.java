package dev.faultline.isolation;

import dev.faultline.check.ConsistencyModel;

/** The order of transactions that an isolation level respects in addition to their dependencies. */
enum TransactionOrderConstraint {
  NONE(""),
  PROCESS("-process"),
  REALTIME("-realtime");

  /** What Elle appends to the name of a cycle that has such an edge. */
  final String suffix;

  TransactionOrderConstraint(String suffix) {
    this.suffix = suffix;
  }

  static TransactionOrderConstraint of(ConsistencyModel level) {
    if (level.implies(ConsistencyModel.STRONG_READ_UNCOMMITTED)) {
      return REALTIME;
    }
    return level.implies(ConsistencyModel.STRONG_SESSION_READ_UNCOMMITTED) ? PROCESS : NONE;
  }
}
