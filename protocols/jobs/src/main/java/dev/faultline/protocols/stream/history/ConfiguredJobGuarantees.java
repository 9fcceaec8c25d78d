package dev.faultline.protocols.stream.history;

import dev.faultline.protocols.kafka.config.Acks;
import dev.faultline.protocols.stream.config.CheckpointingMode;
import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.protocols.stream.connector.DeliveryGuarantee;
import java.time.Duration;

/** What the settings of a job guarantee. A broken promise is a violation; the rest is measured. */
public record ConfiguredJobGuarantees(StreamConfig config) {
  /** Returns whether no record is counted twice in the state of a window. */
  public boolean exactState() {
    return config.flink().checkpointingMode() == CheckpointingMode.EXACTLY_ONCE
        || config.flink().parallelism() == 1
        || !hasCheckpoints();
  }

  /** Returns whether no record is in two committed results for one window. */
  public boolean noDuplicates() {
    return exactState() && config.connector().isTransactional();
  }

  public boolean noLoss() {
    return flushes() && config.connector().producer().acks() == Acks.ALL;
  }

  public boolean flushes() {
    return config.connector().guarantee() != DeliveryGuarantee.NONE;
  }

  public boolean hasCheckpoints() {
    return config.flink().checkpointInterval().isPresent();
  }

  /** Returns how long the settings hold back a result of a healthy job after its window ends. */
  public Duration expectedDelay() {
    boolean awaitsCommit =
        config.connector().isTransactional() && config.connector().readsCommitted();
    return config
        .outOfOrderness()
        .plus(
            config.flink().checkpointInterval().filter(any -> awaitsCommit).orElse(Duration.ZERO));
  }

  /** Returns the promise for the output, as a sentence for the summary. */
  public String describe() {
    if (!noLoss()) {
      return "with "
          + (flushes()
              ? "acks=" + config.connector().producer().acks()
              : "sink.delivery-guarantee: none")
          + ", a failure can lose and repeat results";
    }
    if (!exactState()) {
      return "without alignment, a restart can count records twice";
    }
    if (!noDuplicates()) {
      return "without an exactly-once sink, a restart can repeat results";
    }
    return config.connector().readsCommitted()
        ? "each result is read exactly once, unless Kafka refuses a commit"
        : "with read_uncommitted, readers also get the results of aborted transactions";
  }
}
