package dev.faultline.isolation;

import dev.faultline.check.ConsistencyModel;

/** The order of transactions that an isolation level respects in addition to their dependencies. */
enum Precedence {
  NONE(""),
  PROCESS("-process"),
  REALTIME("-realtime");

  /** What Elle appends to the name of a cycle that has such an edge. */
  final String suffix;

  Precedence(String suffix) {
    this.suffix = suffix;
  }

  static Precedence of(ConsistencyModel level) {
    if (level.implies(ConsistencyModel.STRONG_READ_UNCOMMITTED)) {
      return REALTIME;
    }
    return level.implies(ConsistencyModel.STRONG_SESSION_READ_UNCOMMITTED) ? PROCESS : NONE;
  }
}
