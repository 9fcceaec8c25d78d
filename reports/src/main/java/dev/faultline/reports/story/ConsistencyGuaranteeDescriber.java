package dev.faultline.reports.story;

import dev.faultline.check.ConsistencyModel;

/** Says what clients rely on under each consistency model. */
final class ConsistencyGuaranteeDescriber {
  private ConsistencyGuaranteeDescriber() {}

  static String of(ConsistencyModel model) {
    return "The model " + model.key() + " promises that " + promise(model) + ".";
  }

  private static String promise(ConsistencyModel model) {
    return switch (model) {
      case EVENTUAL -> "all reads agree once the writes have stopped and spread";
      case READ_YOUR_WRITES -> "a client's reads reflect its own earlier writes";
      case MONOTONIC_READS -> "a client never reads an older state than it has read before";
      case MONOTONIC_WRITES -> "everyone sees a client's writes in the order in which it made them";
      case WRITES_FOLLOW_READS -> "a write is ordered after the writes that its client had read";
      case CAUSAL -> "whoever sees a write also sees the writes that led to it";
      case SEQUENTIAL -> "operations appear to run one at a time, in each client's order";
      case LINEARIZABLE -> "operations appear to run one at a time, in real-time order";
      case READ_UNCOMMITTED -> "the writes of transactions are in the same order on all keys";
      case READ_COMMITTED -> "transactions read and overwrite only committed results";
      case CURSOR_STABILITY -> "transactions read only committed results and lose no updates";
      case MONOTONIC_ATOMIC_VIEW ->
          "a transaction that has seen one write of another sees the rest";
      case READ_ATOMIC -> "a transaction sees all of another's writes or none";
      case UPDATE_ATOMIC -> promise(ConsistencyModel.READ_ATOMIC) + ", and no update is lost";
      case CONSISTENT_VIEW -> "a transaction sees all effects of those that it depends on";
      case REPEATABLE_READ -> "what a transaction has read does not change until it commits";
      case SNAPSHOT_ISOLATION -> "each transaction reads one snapshot and loses no update";
      case SERIALIZABLE -> "transactions appear to run one at a time";
      case STRONG_SESSION_READ_UNCOMMITTED -> inSessionOrder(ConsistencyModel.READ_UNCOMMITTED);
      case STRONG_SESSION_READ_COMMITTED -> inSessionOrder(ConsistencyModel.READ_COMMITTED);
      case STRONG_SESSION_SNAPSHOT_ISOLATION -> inSessionOrder(ConsistencyModel.SNAPSHOT_ISOLATION);
      case STRONG_SESSION_SERIALIZABLE -> inSessionOrder(ConsistencyModel.SERIALIZABLE);
      case STRONG_READ_UNCOMMITTED -> inRealTime(ConsistencyModel.READ_UNCOMMITTED);
      case STRONG_READ_COMMITTED -> inRealTime(ConsistencyModel.READ_COMMITTED);
      case STRONG_SNAPSHOT_ISOLATION -> inRealTime(ConsistencyModel.SNAPSHOT_ISOLATION);
      case STRICT_SERIALIZABLE -> inRealTime(ConsistencyModel.SERIALIZABLE);
    };
  }

  private static String inSessionOrder(ConsistencyModel base) {
    return promise(base) + ", consistently with each client's order";
  }

  private static String inRealTime(ConsistencyModel base) {
    return promise(base) + ", consistently with real-time order";
  }
}
