package dev.faultline.protocols.kafka.consumer;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kafka.client.CoordinatorClient;
import dev.faultline.protocols.kafka.config.ConsumerConfig;
import dev.faultline.protocols.kafka.config.RebalanceProtocol;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.Request.Heartbeat;
import dev.faultline.protocols.kafka.rpc.Request.JoinGroup;
import dev.faultline.protocols.kafka.rpc.Request.MemberEpoch;
import dev.faultline.protocols.kafka.rpc.Response.AssignmentResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** A member under the classic protocol, with eager or cooperative (KIP-429) rebalancing. */
final class ClassicMembership extends GroupMembership {
  /** How much longer than the rebalance timeout Kafka's consumer waits for JoinGroup. */
  private static final Duration JOIN_GRACE = Duration.ofSeconds(5);

  private final Timer heartbeat;
  private boolean mustRejoin;
  private boolean joining;
  private boolean awaitsAssignment;

  /** The number of partitions when the member last asked to join. */
  private int partitionCount;

  ClassicMembership(
      Context<?> context,
      ResolvedConsumerGroup group,
      CoordinatorClient coordinator,
      Fetcher fetcher,
      PollLoop loop) {
    super(context, group, coordinator, fetcher, loop);
    this.partitionCount = group.topic().partitions();
    this.heartbeat = context.timer("heartbeat", this::sendHeartbeat);
  }

  @Override
  void join() {
    mustRejoin = true;
    joining = false;
    awaitsAssignment = false;
  }

  @Override
  void reconcile() {
    mustRejoin |= mustRevoke() || loop.partitionCount() > partitionCount;
    applyPending();
    if (mustRejoin && !joining) {
      joining = true;
      loop.afterAutoCommit(this::sendJoin);
    }
  }

  private void sendJoin() {
    MemberEpoch sent = member;
    if (sent == null) {
      return;
    }
    if (group.consumer().rebalanceProtocol() == RebalanceProtocol.EAGER) {
      revokeAll();
    }
    heartbeat.cancel();
    awaitsAssignment = true;
    partitionCount = loop.partitionCount();
    Duration timeout =
        Collections.max(
            List.of(
                group.consumer().requestTimeout(),
                group.consumer().maxPollInterval().plus(JOIN_GRACE)));
    coordinator.call(
        new JoinGroup(sent, partitionCount),
        timeout,
        () -> sent.equals(member),
        response -> {
          if (sent.equals(member) && response instanceof AssignmentResponse assignment) {
            joined(sent, assignment);
          } else if (sent.equals(member)) {
            fenced();
          }
        });
  }

  private void joined(MemberEpoch before, AssignmentResponse assignment) {
    // A static member can miss generations, in which others may have had its partitions.
    hasLostPartitions |= assignment.epoch() > before.epoch() + 1;
    member = new MemberEpoch(before.id(), assignment.epoch());
    pending = assignment;
    joining = false;
    mustRejoin = false;
    awaitsAssignment = false;
    heartbeat.restart(group.consumer().heartbeatInterval());
    loop.poll();
  }

  private void sendHeartbeat() {
    MemberEpoch sent = member;
    if (sent == null || sent.epoch() == 0) {
      return;
    }
    long next = context.nanoTime() + group.consumer().heartbeatInterval().toNanos();
    // A consumer gives up on a coordinator that has been silent for a whole session.
    ConsumerConfig config = group.consumer();
    Duration timeout =
        Collections.min(
            List.of(
                config.requestTimeout(),
                config.sessionTimeout().minus(config.heartbeatInterval())));
    coordinator.call(
        new Heartbeat(sent),
        timeout,
        () -> sent.equals(member),
        response -> {
          if (sent.equals(member) && response.error() == ErrorCode.UNKNOWN_MEMBER_ID) {
            fenced();
          } else if (sent.equals(member)) {
            heartbeat.restart(Math.max(0, next - context.nanoTime()));
            // AbstractCoordinator.HeartbeatResponseHandler: the member keeps only its id.
            boolean hasMissedGeneration =
                response.error() == ErrorCode.ILLEGAL_GENERATION && !joining;
            hasLostPartitions |= hasMissedGeneration;
            mustRejoin |=
                hasMissedGeneration || response.error() == ErrorCode.REBALANCE_IN_PROGRESS;
            loop.poll();
          }
        });
  }

  /**
   * From JoinGroup until SyncGroup a cooperative member keeps consuming, but has no generation to
   * commit in ({@code ConsumerCoordinator.sendOffsetCommitRequest}).
   */
  @Override
  boolean mayCommit() {
    return !awaitsAssignment;
  }

  /** KIP-345: a static member keeps its partitions until its session expires. */
  @Override
  boolean announcesLeaving() {
    return !group.consumer().isStatic();
  }
}
