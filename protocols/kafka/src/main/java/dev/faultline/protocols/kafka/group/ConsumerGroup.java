package dev.faultline.protocols.kafka.group;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaFact.RebalanceCompleted;
import dev.faultline.protocols.kafka.KafkaFact.RebalanceStarted;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.log.GroupMember;
import dev.faultline.protocols.kafka.log.LogRecord.GroupOffset;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.Request.ConsumerGroupHeartbeat;
import dev.faultline.protocols.kafka.rpc.Request.MemberEpoch;
import dev.faultline.protocols.kafka.rpc.Request.OffsetCommit;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.StatusResponse;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** KIP-848: the coordinator computes a target, and moves each member towards it on its own. */
final class ConsumerGroup extends Group {
  private final TimerQueue<Long> revocations;

  /** The static members that have left, and whose assignment waits for their return. */
  private final Set<Long> absent = new HashSet<>();

  private final Duration assignmentInterval;
  private final Timer assignmentTimer;
  private Map<Long, List<TopicPartition>> target;

  /** Whether the group has changed since the target was computed. */
  private boolean isTargetStale;

  ConsumerGroup(
      Context<?> context, KafkaClusterSetup setup, ResolvedConsumerGroup plan, GroupStore store) {
    super(context, setup, plan, store, setup.broker().groupConsumerSessionTimeout());
    this.revocations = new TimerQueue<>(context, "rebalance timeout", this::fenceIfRevoking);
    this.assignmentInterval = setup.broker().groupConsumerAssignmentInterval();
    this.assignmentTimer = context.timer("assignment interval", this::updateTarget);
    this.target = assign(GroupMember::assigned);
    // The target is not stored, and a recomputed one may differ, so it needs an epoch of its own.
    if (!isFullyAssigned() || (delaysAssignments() && !isAtTarget())) {
      rebalance("its coordinator changed");
    }
  }

  private boolean isAtTarget() {
    return members.values().stream().allMatch(each -> each.assigned().equals(targetOf(each)));
  }

  private boolean delaysAssignments() {
    return assignmentInterval.isPositive();
  }

  void heartbeat(NodeId from, ConsumerGroupHeartbeat request, Consumer<Response> respond) {
    MemberEpoch sender = request.member();
    if (sender.epoch() == 0 && !members.containsKey(sender.id()) && !admit(from, sender.id())) {
      respond.accept(new StatusResponse(ErrorCode.UNRELEASED_INSTANCE_ID));
      return;
    }
    GroupMember member = members.get(sender.id());
    if (member == null) {
      respond.accept(new StatusResponse(ErrorCode.UNKNOWN_MEMBER_ID));
    } else if (sender.epoch() == member.epoch()) {
      sendAssignment(update(reconcile(member, request.owned())), respond);
    } else if (sender.epoch() == member.previousEpoch()) {
      sendAssignment(member, respond);
    } else {
      respond.accept(new StatusResponse(ErrorCode.FENCED_MEMBER_EPOCH));
    }
  }

  /** A static member can take over only from one that has left, not from one that crashed. */
  private boolean admit(NodeId from, long id) {
    GroupMember old = staticMemberOn(from).orElse(null);
    if (old == null) {
      add(GroupMember.joining(id, from));
      rebalance(from + " joined");
    } else if (absent.remove(old.id())) {
      members.remove(old.id());
      target.put(id, targetOf(old));
      add(old.replacedBy(id));
      persist();
    }
    return members.containsKey(id);
  }

  /** A member first releases what it loses, then enters the new epoch and gets what is free. */
  private GroupMember reconcile(GroupMember member, List<TopicPartition> owned) {
    List<TopicPartition> goal = targetOf(member);
    if (!Collections.disjoint(member.revoking(), owned)
        || (member.epoch() == generation && member.assigned().equals(goal))) {
      return member;
    }
    if (!Set.copyOf(goal).containsAll(member.assigned())) {
      revocations.set(member.id(), plan.consumer().maxPollInterval());
      return member.keeping(goal);
    }
    return member.advancedTo(generation, released(member, goal));
  }

  private GroupMember update(GroupMember member) {
    if (!member.equals(members.put(member.id(), member))) {
      persistProgress();
    }
    return member;
  }

  private void persistProgress() {
    persist();
    if (isFullyAssigned() && !isTargetStale) {
      context.report(new RebalanceCompleted(plan.name(), generation));
    }
  }

  private List<TopicPartition> targetOf(GroupMember member) {
    return target.getOrDefault(member.id(), List.of());
  }

  private void fenceIfRevoking(long id) {
    GroupMember member = members.get(id);
    if (member != null && !member.revoking().isEmpty() && !store.isUnloaded()) {
      remove(member, member.node() + " did not release its partitions");
    }
  }

  @Override
  void leave(GroupMember member) {
    if (plan.consumer().isStatic()) {
      absent.add(member.id());
    } else {
      super.leave(member);
    }
  }

  @Override
  void rebalance(String reason) {
    context.report(new RebalanceStarted(plan.name(), reason));
    isTargetStale = true;
    if (assignmentTimer.isRunning()) {
      persist();
    } else {
      updateTarget();
    }
  }

  /** {@code GroupMetadataManager.canComputeNextTargetAssignment}: at most once in each interval. */
  private void updateTarget() {
    if (!isTargetStale || store.isUnloaded()) {
      return;
    }
    isTargetStale = false;
    generation++;
    target = assign(this::targetOf);
    if (delaysAssignments()) {
      assignmentTimer.restart(assignmentInterval);
    }
    persistProgress();
  }

  /** A commit that raced with an epoch bump is valid for the partitions that the member kept. */
  @Override
  ErrorCode validate(GroupMember member, OffsetCommit commit) {
    int epoch = commit.member().epoch();
    boolean owns =
        commit.offsets().stream()
            .map(GroupOffset::partition)
            .allMatch(each -> member.assigned().contains(each) || member.revoking().contains(each));
    return owns && (epoch == member.epoch() || epoch == member.previousEpoch())
        ? ErrorCode.NONE
        : ErrorCode.ILLEGAL_GENERATION;
  }
}
