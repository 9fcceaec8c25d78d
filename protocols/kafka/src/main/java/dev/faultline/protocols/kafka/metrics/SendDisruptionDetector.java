package dev.faultline.protocols.kafka.metrics;

import dev.faultline.protocols.kafka.config.KafkaConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Detects whether sends failed, timed out or were slow. A producer does not learn that an operation
 * has timed out, so these are the unsuccessful ones that ended when no send was rejected.
 */
final class SendDisruptionDetector {
  /** A send is slow if it takes this much longer than lingering and its transaction explain. */
  private static final long SLOW_SEND_NANOS = 1_000_000_000;

  private final long slowSendNanos;
  private final long warmUp;
  private final long duration;

  /** The times at which sends were rejected, and whether all of those were intended aborts. */
  private final Map<Long, Boolean> rejections = new HashMap<>();

  /**
   * The ends of unsuccessful operations, and whether any was scheduled after the warm-up. They wait
   * here because an operation can arrive before the facts of the event that ended it.
   */
  private final TreeMap<Long, Boolean> unclassified = new TreeMap<>();

  private boolean hasDisruptedSends;
  private boolean hasTimedOutSends;

  SendDisruptionDetector(KafkaConfig config, long warmUp, long duration) {
    this.warmUp = warmUp;
    this.duration = duration;
    boolean isTransactional = config.producer().transactionalId().isPresent();
    this.slowSendNanos =
        SLOW_SEND_NANOS
            + config.producer().linger().toNanos()
            + (isTransactional ? config.commitInterval().toNanos() : 0);
  }

  void rejected(boolean isIntended, long time) {
    rejections.merge(time, isIntended, Boolean::logicalAnd);
  }

  void operationEnded(long scheduled, long ended, boolean succeeded) {
    hasDisruptedSends |= scheduled >= warmUp && ended - scheduled > slowSendNanos;
    // The end of a run cuts off the sends that are in progress, which is no failure.
    if (!succeeded && ended < duration) {
      classifyBefore(ended);
      unclassified.merge(ended, scheduled >= warmUp, Boolean::logicalOr);
    }
  }

  private void classifyBefore(long time) {
    while (!unclassified.isEmpty() && unclassified.firstKey() < time) {
      Map.Entry<Long, Boolean> first = unclassified.pollFirstEntry();
      Boolean isIntended = rejections.get(first.getKey());
      hasTimedOutSends |= isIntended == null;
      hasDisruptedSends |= first.getValue() && (isIntended == null || !isIntended);
    }
  }

  /** Returns whether a send after the warm-up was slow, or failed other than on purpose. */
  boolean hasDisruptedSends() {
    classifyBefore(duration);
    return hasDisruptedSends;
  }

  boolean hasTimedOutSends() {
    classifyBefore(duration);
    return hasTimedOutSends;
  }
}
