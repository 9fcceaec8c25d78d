package dev.faultline.protocols.kafka.log;

import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Set;

/**
 * A member of a group, as its coordinator stores it.
 *
 * @param node its host, which is also the {@code group.instance.id} of a static member
 * @param epoch the generation of its assignment; 0 before the first
 * @param revoking the partitions that it has been told to release, and may still own (KIP-848)
 */
public record GroupMember(
    long id,
    NodeId node,
    int epoch,
    int previousEpoch,
    List<TopicPartition> assigned,
    List<TopicPartition> revoking) {

  public GroupMember {
    assigned = List.copyOf(assigned);
    revoking = List.copyOf(revoking);
  }

  public static GroupMember joining(long id, NodeId node) {
    return new GroupMember(id, node, 0, 0, List.of(), List.of());
  }

  /** Returns the member with an assignment, and nothing left to release. */
  public GroupMember advancedTo(int newEpoch, List<TopicPartition> partitions) {
    return new GroupMember(
        id, node, newEpoch, newEpoch == epoch ? previousEpoch : epoch, partitions, List.of());
  }

  /** Returns the member after it has been told to release all partitions but these. */
  public GroupMember keeping(List<TopicPartition> kept) {
    Set<TopicPartition> keeps = Set.copyOf(kept);
    return new GroupMember(
        id,
        node,
        epoch,
        previousEpoch,
        assigned.stream().filter(keeps::contains).toList(),
        assigned.stream().filter(partition -> !keeps.contains(partition)).toList());
  }

  /** Returns the static member that takes over this one's assignment (KIP-345). */
  public GroupMember replacedBy(long newId) {
    return new GroupMember(newId, node, epoch, 0, assigned, List.of());
  }
}
