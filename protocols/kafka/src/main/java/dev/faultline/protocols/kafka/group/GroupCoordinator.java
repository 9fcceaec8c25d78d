package dev.faultline.protocols.kafka.group;

import dev.faultline.node.Context;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaFact.OffsetZeroAssumed;
import dev.faultline.protocols.kafka.config.ConsumerConfig;
import dev.faultline.protocols.kafka.config.OffsetReset;
import dev.faultline.protocols.kafka.config.RebalanceProtocol;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.log.GroupMember;
import dev.faultline.protocols.kafka.log.LogRecord.CommittedOffset;
import dev.faultline.protocols.kafka.log.LogRecord.GroupOffset;
import dev.faultline.protocols.kafka.log.ProducerEpoch;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.replica.PartitionLeader;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.Request.ConsumerGroupHeartbeat;
import dev.faultline.protocols.kafka.rpc.Request.GroupRequest;
import dev.faultline.protocols.kafka.rpc.Request.Heartbeat;
import dev.faultline.protocols.kafka.rpc.Request.JoinGroup;
import dev.faultline.protocols.kafka.rpc.Request.LeaveGroup;
import dev.faultline.protocols.kafka.rpc.Request.MemberEpoch;
import dev.faultline.protocols.kafka.rpc.Request.OffsetCommit;
import dev.faultline.protocols.kafka.rpc.Request.OffsetFetch;
import dev.faultline.protocols.kafka.rpc.Request.TxnOffsetCommit;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.StatusResponse;
import dev.faultline.protocols.kafka.transaction.TransactionParticipant;
import dev.faultline.values.NodeId;
import java.util.Optional;
import java.util.function.Consumer;

/** The leader of a group's partition of the offsets topic. */
public final class GroupCoordinator {
  /** Consumers that run from the start of a run have reached their coordinator by then. */
  private static final long START_UP_NANOS = 5_000_000_000L;

  private final Context<?> context;
  private final ClusterLayout layout;
  private final PartitionLeader leader;
  private final TransactionParticipant transactions;
  private final GroupStore store;
  private final Group group;
  private final long loadedAt;

  /** Whether the group has run from the start, and so stands for one that existed before. */
  private boolean existedBefore;

  /** Loads the group from the log; every member gets a new session. */
  public GroupCoordinator(
      Context<?> context,
      KafkaClusterSetup setup,
      PartitionLeader leader,
      TransactionParticipant transactions) {
    this.leader = leader;
    this.transactions = transactions;
    this.store =
        new GroupStore(
            leader,
            new DeferredResponseQueue(context, leader, setup.broker().offsetsCommitTimeout()));
    ResolvedConsumerGroup plan = setup.layout().groupStoredIn(leader.partition());
    this.context = context;
    this.layout = setup.layout();
    this.loadedAt = context.nanoTime();
    this.group =
        plan.consumer().rebalanceProtocol() == RebalanceProtocol.CONSUMER
            ? new ConsumerGroup(context, setup, plan, store)
            : new ClassicGroup(context, setup, plan, store);
  }

  /** KIP-848 assigns added partitions at once. A classic group waits until a member sees them. */
  public void partitionCountIs(int partitions) {
    if (group instanceof ConsumerGroup && group.raisePartitionCount(partitions)) {
      group.rebalance("partitions were added");
    }
  }

  public void handle(NodeId from, GroupRequest request, Consumer<Response> respond) {
    if (!existedBefore && isStartOfRun()) {
      existedBefore = true;
      storeAssumedOffsets();
    }
    switch (request) {
      case JoinGroup(MemberEpoch member, int partitions) -> {
        group.raisePartitionCount(partitions);
        ((ClassicGroup) group).join(from, member, respond);
      }
      case Heartbeat(MemberEpoch member) -> heartbeat(member, respond);
      case ConsumerGroupHeartbeat heartbeat ->
          ((ConsumerGroup) group).heartbeat(from, heartbeat, respond);
      case LeaveGroup(long id) -> {
        Optional.ofNullable(group.members.get(id)).ifPresent(group::leave);
        respond.accept(StatusResponse.OK);
      }
      case OffsetFetch fetch ->
          store.respondAfterOffsets(store.fetch(fetch.partitions(), this::absentOffset), respond);
      case OffsetCommit commit -> commit(commit, ProducerEpoch.NONE, respond);
      case TxnOffsetCommit(String id, ProducerEpoch producer, OffsetCommit commit) ->
          transactions.verify(
              leader,
              id,
              producer,
              error -> {
                if (error == ErrorCode.NONE) {
                  commit(commit, producer, respond);
                } else {
                  respond.accept(new StatusResponse(error));
                }
              });
    }
  }

  /** {@code GroupCoordinatorService} schedules a heartbeat as a write, behind the earlier ones. */
  private void heartbeat(MemberEpoch member, Consumer<Response> respond) {
    Response response = new StatusResponse(((ClassicGroup) group).heartbeat(member));
    store.respondAfterOffsets(response, respond);
  }

  /**
   * A group that runs from the start stands for one that existed before. Otherwise Kafka's default
   * would skip the records of every start-up.
   */
  private boolean isStartOfRun() {
    return leader.epoch() == 0 && context.nanoTime() - loadedAt < START_UP_NANOS;
  }

  /** A later coordinator finds them in the log, unless they were lost like any other offsets. */
  private void storeAssumedOffsets() {
    if (group.plan.consumer().autoOffsetReset() == OffsetReset.LATEST) {
      store.write(
          ProducerEpoch.NONE,
          layout.partitions(group.plan.topic().name()).stream()
              .map(partition -> new CommittedOffset(partition, absentOffset(partition)))
              .filter(offset -> offset.offset() != GroupOffset.NONE)
              .toList());
    }
  }

  private long absentOffset(TopicPartition partition) {
    boolean wasAdded = layout.replicas(partition).isEmpty();
    ConsumerConfig consumer = group.plan.consumer();
    boolean assumesZero =
        !consumer.resetsAbsentOffsets()
            || (existedBefore && consumer.autoOffsetReset() == OffsetReset.LATEST);
    if (wasAdded || !assumesZero) {
      return GroupOffset.NONE;
    }
    context.report(new OffsetZeroAssumed(group.plan.name(), partition, existedBefore));
    return 0;
  }

  /** KIP-447: the generation fences a member whose partitions have moved, in transactions too. */
  private void commit(OffsetCommit commit, ProducerEpoch producer, Consumer<Response> respond) {
    GroupMember member = group.members.get(commit.member().id());
    ErrorCode error = member == null ? ErrorCode.UNKNOWN_MEMBER_ID : group.validate(member, commit);
    if (error != ErrorCode.NONE) {
      respond.accept(new StatusResponse(error));
    } else if (leader.isUnderMinIsr()) {
      // CoordinatorOperationExceptionHelper: the client then looks for its coordinator again.
      respond.accept(StatusResponse.NOT_COORDINATOR);
    } else {
      store.write(producer, commit.offsets());
      store.respondAfterOffsets(StatusResponse.OK, respond);
    }
  }
}
