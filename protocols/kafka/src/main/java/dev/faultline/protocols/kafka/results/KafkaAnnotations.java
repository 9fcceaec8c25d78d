package dev.faultline.protocols.kafka.results;

import dev.faultline.protocols.kafka.results.KafkaRunMetrics.GroupFigures;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.PartitionSpan;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the outputs show of a run beside its figures.
 *
 * @param producerWaits what sends waited for inside their producer, a sentence each
 * @param longestBlockNanos the longest wait of a send for {@code buffer.memory}
 * @param skippedByReset the records that groups passed by a reset to the latest offset
 * @param committedLags the peak lag of each group, counted from its committed offsets
 * @param delayedSends when batches waited for over a second
 * @param lostAppends when records were appended that were truncated later
 */
public record KafkaAnnotations(
    List<String> producerWaits,
    long longestBlockNanos,
    long skippedByReset,
    Map<String, Long> committedLags,
    LogSizes logSizes,
    List<PartitionSpan> delayedSends,
    List<PartitionSpan> lostAppends,
    List<Eviction> evictions) {
  /** A consumer exceeded {@code max.poll.interval.ms}. */
  public record Eviction(String group, NodeId consumer, long time) {}

  /**
   * The space that the users' topics took.
   *
   * @param peakBytes for each broker, in order
   * @param isLimited whether a topic has {@code retention.bytes}
   */
  public record LogSizes(
      Map<String, Long> peakBytes, boolean isLimited, boolean hasDeletedSegments) {}

  static final KafkaAnnotations NONE =
      new KafkaAnnotations(
          List.of(),
          0,
          0,
          Map.of(),
          new LogSizes(Map.of(), false, false),
          List.of(),
          List.of(),
          List.of());

  public KafkaAnnotations {
    producerWaits = List.copyOf(producerWaits);
    committedLags = Map.copyOf(committedLags);
    evictions = List.copyOf(evictions);
    delayedSends = merged(delayedSends);
    lostAppends = merged(lostAppends);
  }

  /** The samples before commits are coarser than those of the group's own lag. */
  Optional<Long> committedLag(GroupFigures group) {
    return Optional.ofNullable(committedLags.get(group.name()))
        .map(lag -> Math.max(lag, group.peakLag().records()));
  }

  long highestCommittedLag(List<GroupFigures> groups) {
    return groups.stream().mapToLong(group -> committedLag(group).orElse(0L)).max().orElse(0);
  }

  /** Joins the spans of a partition that are less than a second apart. */
  private static List<PartitionSpan> merged(List<PartitionSpan> spans) {
    List<PartitionSpan> merged = new ArrayList<>();
    for (PartitionSpan span :
        spans.stream()
            .sorted(
                Comparator.comparing(PartitionSpan::partition)
                    .thenComparingLong(PartitionSpan::from))
            .toList()) {
      if (!merged.isEmpty()
          && merged.getLast().partition().equals(span.partition())
          && span.from() - merged.getLast().to() < Duration.ofSeconds(1).toNanos()) {
        PartitionSpan last = merged.removeLast();
        merged.add(
            new PartitionSpan(span.partition(), last.from(), Math.max(last.to(), span.to())));
      } else {
        merged.add(span);
      }
    }
    return List.copyOf(merged);
  }
}
