package dev.faultline.protocols.kafka.group;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaFact.RebalanceCompleted;
import dev.faultline.protocols.kafka.KafkaFact.RebalanceStarted;
import dev.faultline.protocols.kafka.config.RebalanceProtocol;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.log.GroupMember;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.Request.MemberEpoch;
import dev.faultline.protocols.kafka.rpc.Request.OffsetCommit;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.StatusResponse;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The classic protocol: every member rejoins, and a new generation begins when the last has. The
 * coordinator runs the assignor, which in Kafka one member does between JoinGroup and SyncGroup.
 */
final class ClassicGroup extends Group {
  private final Duration initialDelay;
  private final Timer initialDelayTimer;
  private final Timer rebalanceTimer;
  private final Map<Long, Consumer<Response>> joined = new LinkedHashMap<>();
  private boolean rebalancing;
  private int membersBeforeDelay;

  ClassicGroup(
      Context<?> context, KafkaClusterSetup setup, ResolvedConsumerGroup plan, GroupStore store) {
    super(context, setup, plan, store, plan.consumer().sessionTimeout());
    this.initialDelay = setup.broker().groupInitialRebalanceDelay();
    this.initialDelayTimer = context.timer("initial rebalance delay", this::delayOrComplete);
    this.rebalanceTimer = context.timer("rebalance timeout", this::complete);
    store.whenUnloaded(() -> {
      initialDelayTimer.cancel();
      rebalanceTimer.cancel();
      joined.values().forEach(respond -> respond.accept(StatusResponse.NOT_COORDINATOR));
    });
  }

  void join(NodeId from, MemberEpoch sender, Consumer<Response> respond) {
    GroupMember member = members.get(sender.id());
    if (member == null && sender.epoch() > 0) {
      respond.accept(new StatusResponse(ErrorCode.UNKNOWN_MEMBER_ID));
    } else if (member == null) {
      admit(from, sender.id(), respond);
    } else if (sender.epoch() < member.epoch() && !joined.containsKey(member.id())) {
      // It has missed its assignment, and may own partitions that it must release first.
      sendAssignment(member, respond);
    } else {
      await(member, respond, from + " rejoined");
    }
  }

  private void admit(NodeId from, long id, Consumer<Response> respond) {
    boolean wasEmpty = members.isEmpty();
    Optional<GroupMember> replaced = staticMemberOn(from);
    replaced.ifPresent(old -> members.remove(old.id()));
    GroupMember member =
        replaced.map(old -> old.replacedBy(id)).orElse(GroupMember.joining(id, from));
    add(member);
    if (replaced.isPresent() && !rebalancing && isFullyAssigned()) {
      persist();
      sendAssignment(member, respond);
      return;
    }
    if (wasEmpty) {
      membersBeforeDelay = 1;
      initialDelayTimer.restart(initialDelay);
    }
    await(member, respond, from + " joined");
  }

  private void await(GroupMember member, Consumer<Response> respond, String reason) {
    suspendSession(member.id());
    joined.put(member.id(), respond);
    rebalance(reason);
  }

  @Override
  void rebalance(String reason) {
    if (!rebalancing) {
      rebalancing = true;
      rebalanceTimer.restart(plan.consumer().maxPollInterval());
      context.report(new RebalanceStarted(plan.name(), reason));
    }
    completeIfAllJoined();
  }

  /** KIP-134: an empty group waits for as long as more members keep arriving. */
  private void delayOrComplete() {
    if (members.size() > membersBeforeDelay) {
      membersBeforeDelay = members.size();
      initialDelayTimer.restart(initialDelay);
    }
    completeIfAllJoined();
  }

  private void completeIfAllJoined() {
    if (!initialDelayTimer.isRunning() && joined.keySet().containsAll(members.keySet())) {
      complete();
    }
  }

  private void complete() {
    rebalancing = false;
    rebalanceTimer.cancel();
    initialDelayTimer.cancel();
    if (!plan.consumer().isStatic()) {
      members.keySet().retainAll(joined.keySet());
    }
    generation++;
    Map<Long, List<TopicPartition>> target = assign(GroupMember::assigned);
    members.values().stream()
        .map(member ->
            member.advancedTo(
                generation, grant(member, target.getOrDefault(member.id(), List.of()))))
        .toList()
        .forEach(member -> members.put(member.id(), member));
    persist();
    if (isFullyAssigned()) {
      context.report(new RebalanceCompleted(plan.name(), generation));
    }
    joined.forEach((id, respond) -> {
      GroupMember member = members.get(id);
      if (member == null) {
        respond.accept(new StatusResponse(ErrorCode.UNKNOWN_MEMBER_ID));
      } else {
        sendAssignment(member, respond);
      }
    });
    joined.clear();
  }

  /** KIP-429: a partition that moves has no owner for one round, in which it is revoked. */
  private List<TopicPartition> grant(GroupMember member, List<TopicPartition> target) {
    return plan.consumer().rebalanceProtocol() == RebalanceProtocol.COOPERATIVE
        ? released(member, target)
        : target;
  }

  ErrorCode heartbeat(MemberEpoch sender) {
    GroupMember member = members.get(sender.id());
    if (member == null) {
      return ErrorCode.UNKNOWN_MEMBER_ID;
    }
    // GroupMetadataManager.validateClassicGroupHeartbeat, which precedes the session's renewal.
    if (sender.epoch() != generation) {
      return ErrorCode.ILLEGAL_GENERATION;
    }
    if (!joined.containsKey(member.id())) {
      renewSession(member.id());
    }
    return rebalancing || sender.epoch() != generation || !isFullyAssigned()
        ? ErrorCode.REBALANCE_IN_PROGRESS
        : ErrorCode.NONE;
  }

  @Override
  ErrorCode validate(GroupMember member, OffsetCommit commit) {
    if (commit.member().epoch() != generation) {
      return ErrorCode.ILLEGAL_GENERATION;
    }
    if (!joined.containsKey(member.id())) {
      renewSession(member.id());
    }
    return ErrorCode.NONE;
  }
}
