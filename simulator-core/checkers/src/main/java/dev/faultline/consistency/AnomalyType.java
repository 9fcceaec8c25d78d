package dev.faultline.consistency;

import static dev.faultline.check.ConsistencyModel.MONOTONIC_READS;
import static dev.faultline.check.ConsistencyModel.MONOTONIC_WRITES;
import static dev.faultline.check.ConsistencyModel.READ_YOUR_WRITES;
import static dev.faultline.check.ConsistencyModel.WRITES_FOLLOW_READS;

import dev.faultline.check.ConsistencyModel;

/** The names of findings. */
enum AnomalyType {
  GARBAGE_READ("garbage-read", "Garbage read"),
  ABORTED_READ("aborted-read", "Read of a failed write"),
  CAUSAL_CYCLE("causal-cycle", "Causal cycle"),
  MISSED_OWN_WRITE("read-your-writes-violation", "Read-your-writes violation"),
  NON_MONOTONIC_READ("non-monotonic-read", "Non-monotonic read"),
  NON_MONOTONIC_WRITE("non-monotonic-write", "Non-monotonic write"),
  WRITE_BEFORE_READ("writes-follow-reads-violation", "Writes-follow-reads violation"),
  CAUSALITY_VIOLATION("causality-violation", "Causality violation"),
  NO_SEQUENTIAL_ORDER("no-sequential-order", "No sequential order"),
  DIVERGENCE("divergence", "Divergence"),
  LOST_WRITE("lost-write", "Lost write");

  final String key;
  final String title;

  AnomalyType(String key, String title) {
    this.key = key;
    this.title = title;
  }

  /** Returns the anomaly of a read that misses a write which the model requires it to reflect. */
  static AnomalyType of(ConsistencyModel model) {
    return switch (model) {
      case READ_YOUR_WRITES -> MISSED_OWN_WRITE;
      case MONOTONIC_READS -> NON_MONOTONIC_READ;
      case MONOTONIC_WRITES -> NON_MONOTONIC_WRITE;
      case WRITES_FOLLOW_READS -> WRITE_BEFORE_READ;
      default -> CAUSALITY_VIOLATION;
    };
  }
}
