package dev.faultline.protocols.kafka.replica;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.B1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.B2;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.B3;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.P0;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.R1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.batch;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.position;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.fixtures.BrokerHarness;
import dev.faultline.protocols.kafka.fixtures.SetupBuilder;
import dev.faultline.protocols.kafka.log.LogPosition;
import dev.faultline.protocols.kafka.metadata.IsrChange;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.Request.FetchIsolation;
import dev.faultline.protocols.kafka.rpc.Request.FetchPosition;
import dev.faultline.protocols.kafka.rpc.Response.Diverged;
import dev.faultline.protocols.kafka.rpc.Response.FetchFailed;
import dev.faultline.protocols.kafka.rpc.Response.FetchResult;
import dev.faultline.protocols.kafka.rpc.Response.Fetched;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows KIP-320, KIP-497 and KIP-966. The log starts with three uncommitted records. */
class PartitionLeaderTest {
  private final BrokerHarness broker = new BrokerHarness(new SetupBuilder(), 0, 0, 0);

  @Test
  void highWatermarkIsTheMinimumOfTheIsrAndNeverFalls() {
    follow(B2, 3);
    assertThat(broker.highWatermark()).isZero();
    follow(B3, 2);
    assertThat(broker.highWatermark()).isEqualTo(2);
    follow(B3, 1);
    assertThat(broker.highWatermark()).isEqualTo(2);
  }

  @Test
  void nothingIsCommittedUntilTheControllerConfirmsTheMinimumIsr() {
    broker.isr(P0, B1);
    follow(B2, 3);
    assertThat(broker.highWatermark()).isZero();

    broker.isr(P0, B1, B2);
    assertThat(broker.highWatermark()).isEqualTo(3);
  }

  @Test
  void laggingFollowerCountsUntilTheControllerRemovesIt() {
    follow(B2, 3);
    broker.context.runMillis(30_000);
    assertThat(broker.proposals).isEmpty();

    broker.context.runMillis(15_001);
    assertThat(broker.proposals).extracting(IsrChange::brokers).containsExactly(List.of(B1, B2));
    assertThat(broker.highWatermark()).isZero();

    broker.isr(P0, B1, B2);
    assertThat(broker.highWatermark()).isEqualTo(3);
  }

  @Test
  void followerThatTrailsByOneFetchStaysInSync() {
    for (int offset = 3; offset < 20; offset++) {
      leader().append(batch(offset));
      follow(B2, offset);
      follow(B3, offset);
      broker.context.runMillis(5000);
    }
    assertThat(broker.proposals).isEmpty();
  }

  @Test
  void followerJoinsAtTheHighWatermarkAndCountsOnceProposed() {
    broker.isr(P0, B1, B2);
    leader().append(batch(3));
    follow(B2, 4);
    follow(B3, 3);
    assertThat(broker.proposals).isEmpty();

    follow(B3, 4);
    broker.context.runMillis(60_000);
    leader().append(batch(4));
    follow(B2, 5);
    assertThat(broker.proposals)
        .extracting(IsrChange::brokers)
        .containsExactly(List.of(B1, B2, B3));
    assertThat(broker.highWatermark()).isEqualTo(4);
  }

  @Test
  void followerMustAlsoReachTheStartOfTheLeaderEpoch() {
    broker.elect(P0);
    follow(B3, 2);
    assertThat(broker.proposals).isEmpty();
    follow(B3, 3);
    assertThat(broker.proposals).hasSize(1);
  }

  @Test
  void resignationFailsOnlyUncommittedWrites() {
    List<ErrorCode> results = new ArrayList<>();
    leader().whenCommitted(2, results::add);
    leader().whenCommitted(3, results::add);
    follow(B2, 2);
    follow(B3, 2);
    broker.isr(P0, B2, B3);
    assertThat(results).containsExactly(ErrorCode.NONE, ErrorCode.NOT_LEADER_OR_FOLLOWER);
  }

  @Test
  void consumerWaitsForTheHighWatermark() {
    List<FetchResult> results =
        broker.fetch(
            R1, FetchIsolation.HIGH_WATERMARK, new FetchPosition(P0, 0, LogPosition.START));
    assertThat(results).isEmpty();

    follow(B2, 2);
    follow(B3, 2);
    broker.context.runMillis(0);
    assertThat(((Fetched) results.getFirst()).entries()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"-1, FENCED_LEADER_EPOCH", "1, UNKNOWN_LEADER_EPOCH"})
  void fetchInAnotherEpochConfirmsNothing(int difference, ErrorCode error) {
    int epoch = broker.elect(P0).epoch() + difference;
    List<FetchResult> results =
        broker.fetch(B2, FetchIsolation.LOG_END, new FetchPosition(P0, epoch, position(0, 3)));
    assertThat(((FetchFailed) results.getFirst()).error()).isEqualTo(error);
    assertThat(broker.highWatermark()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"0, 4", "1, 2"})
  void divergentFetchConfirmsNothing(int epoch, long offset) {
    broker.elect(P0).append(batch(3));
    FetchPosition request = new FetchPosition(P0, leader().epoch(), position(epoch, offset));
    assertThat(broker.fetch(B2, FetchIsolation.LOG_END, request))
        .containsExactly(new Diverged(request, position(0, 3)));
    assertThat(broker.highWatermark()).isZero();
  }

  private PartitionLeader leader() {
    return broker.replicas.leader(P0);
  }

  private void follow(NodeId follower, long offset) {
    broker.fetch(
        follower,
        FetchIsolation.LOG_END,
        new FetchPosition(P0, leader().epoch(), position(0, offset)));
  }
}
