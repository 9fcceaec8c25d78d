package dev.faultline.protocols.kafka.group;

import dev.faultline.node.Context;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaFact.MemberSessionExpired;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.log.GroupMember;
import dev.faultline.protocols.kafka.log.LogRecord.GroupMetadata;
import dev.faultline.protocols.kafka.log.ProducerEpoch;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.Request.OffsetCommit;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.AssignmentResponse;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The members of a group and their sessions, under either rebalance protocol. */
abstract sealed class Group permits ClassicGroup, ConsumerGroup {
  final Context<?> context;
  final ResolvedConsumerGroup plan;
  final GroupStore store;
  final Map<Long, GroupMember> members = new LinkedHashMap<>();
  int generation;

  private final List<TopicPartition> possiblePartitions;
  private Assignor assignor;
  private final Duration sessionTimeout;
  private final TimerQueue<Long> sessions;

  Group(
      Context<?> context,
      KafkaClusterSetup setup,
      ResolvedConsumerGroup plan,
      GroupStore store,
      Duration sessionTimeout) {
    this.context = context;
    this.plan = plan;
    this.store = store;
    this.sessionTimeout = sessionTimeout;
    this.possiblePartitions = setup.layout().partitions(plan.topic().name());
    this.assignor = assignorOf(plan.topic().partitions());
    this.sessions = new TimerQueue<>(context, "session timeout", this::expire);
    this.generation = store.metadata().generation();
    store.metadata().members().forEach(this::add);
    members.values().stream()
        .flatMap(each -> Stream.concat(each.assigned().stream(), each.revoking().stream()))
        .forEach(each -> raisePartitionCount(each.id() - possiblePartitions.getFirst().id() + 1));
  }

  private Assignor assignorOf(int partitions) {
    return new Assignor(plan.consumer().assignor(), possiblePartitions.subList(0, partitions));
  }

  /** Includes added partitions in later assignments, and returns whether any is new. */
  final boolean raisePartitionCount(int partitions) {
    boolean grows = partitions > assignor.partitions().size();
    if (grows) {
      assignor = assignorOf(partitions);
    }
    return grows;
  }

  /** Returns why a member may not commit these offsets, if it may not. */
  abstract ErrorCode validate(GroupMember member, OffsetCommit commit);

  /** Reassigns the partitions after a change of membership. */
  abstract void rebalance(String reason);

  void leave(GroupMember member) {
    remove(member, member.node() + " left");
  }

  final void add(GroupMember member) {
    members.put(member.id(), member);
    renewSession(member.id());
  }

  final void remove(GroupMember member, String reason) {
    members.remove(member.id());
    rebalance(reason);
  }

  final void renewSession(long id) {
    sessions.set(id, sessionTimeout);
  }

  final void suspendSession(long id) {
    sessions.cancel(id);
  }

  private void expire(long id) {
    GroupMember member = members.get(id);
    if (member != null && !store.isUnloaded()) {
      context.report(new MemberSessionExpired(plan.name(), member.node()));
      remove(member, "the session of " + member.node() + " expired");
    }
  }

  /** KIP-345: returns the static member with the instance id of this node. */
  final Optional<GroupMember> staticMemberOn(NodeId node) {
    return members.values().stream()
        .filter(each -> plan.consumer().isStatic() && each.node().equals(node))
        .findFirst();
  }

  /** Returns the target assignment by member id, given what each member has. */
  final Map<Long, List<TopicPartition>> assign(
      Function<GroupMember, List<TopicPartition>> current) {
    List<GroupMember> sorted =
        members.values().stream().sorted(Comparator.comparing(GroupMember::node)).toList();
    List<List<TopicPartition>> assignment = assignor.assign(sorted.stream().map(current).toList());
    Map<Long, List<TopicPartition>> target = new HashMap<>();
    for (int i = 0; i < sorted.size(); i++) {
      target.put(sorted.get(i).id(), assignment.get(i));
    }
    return target;
  }

  /** Returns those of a member's target partitions that no other member may still own. */
  final List<TopicPartition> released(GroupMember member, List<TopicPartition> target) {
    Set<TopicPartition> held = new HashSet<>();
    for (GroupMember other : members.values()) {
      if (other.id() != member.id()) {
        held.addAll(other.assigned());
        held.addAll(other.revoking());
      }
    }
    return target.stream().filter(partition -> !held.contains(partition)).toList();
  }

  /** Returns whether the members are in the current generation, and have all partitions. */
  final boolean isFullyAssigned() {
    return members.isEmpty()
        || (members.values().stream().allMatch(each -> each.epoch() == generation)
            && members.values().stream().mapToInt(each -> each.assigned().size()).sum()
                == assignor.partitions().size());
  }

  final void persist() {
    store.write(
        ProducerEpoch.NONE, List.of(new GroupMetadata(generation, List.copyOf(members.values()))));
  }

  final void sendAssignment(GroupMember member, Consumer<Response> respond) {
    renewSession(member.id());
    Response response = new AssignmentResponse(member.epoch(), member.assigned());
    store.respondAfterOffsets(response, respond);
  }
}
