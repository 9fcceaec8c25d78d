package dev.faultline.protocols.kafka.metadata;

/**
 * A partition of a topic.
 *
 * @param name such as {@code orders-0}
 * @param id its position among all partitions of the cluster, by which tables are indexed
 */
public record TopicPartition(String name, int id) implements Comparable<TopicPartition> {
  @Override
  public int compareTo(TopicPartition other) {
    return Integer.compare(id, other.id);
  }

  @Override
  public String toString() {
    return name;
  }
}
