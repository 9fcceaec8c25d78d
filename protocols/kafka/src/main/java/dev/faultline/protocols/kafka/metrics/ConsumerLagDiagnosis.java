package dev.faultline.protocols.kafka.metrics;

import dev.faultline.figures.MetricUnit;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.invariants.ConfiguredGuarantees;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.Optional;

/** Explains from a group's settings why it cannot keep up. */
record ConsumerLagDiagnosis(ResolvedConsumerGroup group, int partitions) {
  /** Returns the explanation; empty if nobody was evicted and the capacity exceeds the load. */
  Optional<String> explain(long evictions, double recordsPerSecond) {
    return evictions > 0 ? Optional.of(pollInterval(evictions)) : capacity(recordsPerSecond);
  }

  private String pollInterval(long evictions) {
    Duration perRecord = ConfiguredGuarantees.meanProcessingTime(group);
    int records = group.consumer().maxPollRecords();
    return "consumers were evicted "
        + (evictions == 1 ? "once" : evictions + " times")
        + " for exceeding max.poll.interval.ms ("
        + Durations.words(group.consumer().maxPollInterval())
        + "), and a full poll of "
        + records
        + " records (max.poll.records) at "
        + Durations.words(perRecord)
        + " takes "
        + Durations.words(perRecord.multipliedBy(records));
  }

  private Optional<String> capacity(double recordsPerSecond) {
    int active = Math.min(group.members().size(), partitions);
    double capacity =
        active * 1e9 / (double) ConfiguredGuarantees.meanProcessingTime(group).toNanos();
    if (!(capacity < recordsPerSecond)) {
      return Optional.empty();
    }
    return Optional.of(
        "its consumers can process "
            + MetricUnit.PER_SECOND.format(capacity)
            + " of the "
            + MetricUnit.PER_SECOND.format(recordsPerSecond)
            + " that arrive. "
            + (active < partitions
                ? "Add consumers, up to one for each of the " + partitions + " partitions"
                : "Every partition has its own consumer, so add partitions and consumers"));
  }
}
