package dev.faultline.protocols.kafka.group;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.B1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.OFFSETS;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.R1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.R2;

import dev.faultline.protocols.kafka.fixtures.BrokerHarness;
import dev.faultline.protocols.kafka.fixtures.SetupBuilder;
import dev.faultline.protocols.kafka.log.LogRecord.CommittedOffset;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.replica.PartitionLeader;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.Request.GroupRequest;
import dev.faultline.protocols.kafka.rpc.Request.MemberEpoch;
import dev.faultline.protocols.kafka.rpc.Request.OffsetCommit;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.AssignmentResponse;
import dev.faultline.protocols.kafka.transaction.TransactionParticipant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A coordinator whose writes commit at once. Odd member ids are on r1, and even ones on r2. */
abstract class GroupFixture {
  final SetupBuilder settings =
      new SetupBuilder()
          .broker("min.insync.replicas", 1)
          .consumer("max.poll.interval.ms", Duration.ofSeconds(20));
  BrokerHarness broker;
  private GroupCoordinator coordinator;

  final void start() {
    broker = new BrokerHarness(settings);
    failOver();
  }

  /** Loads a new coordinator from the log. */
  final void failOver() {
    PartitionLeader leader = broker.elect(OFFSETS);
    broker.isr(OFFSETS, B1);
    coordinator =
        new GroupCoordinator(
            broker.context,
            broker.setup,
            leader,
            new TransactionParticipant(broker.setup, broker.replicas, broker.channel));
  }

  /** Returns the list that receives the response, now or later. */
  final List<Response> send(long member, GroupRequest request) {
    List<Response> responses = new ArrayList<>();
    coordinator.handle(member % 2 == 1 ? R1 : R2, request, responses::add);
    return responses;
  }

  final ErrorCode commit(long member, int epoch, TopicPartition partition, long offset) {
    OffsetCommit request =
        new OffsetCommit(
            new MemberEpoch(member, epoch), List.of(new CommittedOffset(partition, offset)));
    return send(member, request).getFirst().error();
  }

  static Response assignment(int epoch, TopicPartition... partitions) {
    return new AssignmentResponse(epoch, List.of(partitions));
  }
}
