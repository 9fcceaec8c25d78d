package dev.faultline.protocols.kafka.transaction;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.P0;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.PRODUCER;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.marker;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.transactional;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.fixtures.BrokerHarness;
import dev.faultline.protocols.kafka.fixtures.SetupBuilder;
import dev.faultline.protocols.kafka.log.LogRecord.Marker;
import dev.faultline.protocols.kafka.replica.PartitionLeader;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.Request.ToCoordinator;
import dev.faultline.protocols.kafka.rpc.Request.WriteTxnMarker;
import dev.faultline.protocols.kafka.rpc.Response.StatusResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Follows KIP-890. */
class TransactionParticipantTest {
  private final BrokerHarness broker =
      new BrokerHarness(new SetupBuilder().producer("transactional.id", "tx"));
  private final PartitionLeader leader = broker.elect(P0);
  private final TransactionParticipant participant =
      new TransactionParticipant(broker.setup, broker.replicas, broker.channel);
  private final List<ErrorCode> results = new ArrayList<>();

  @Test
  void firstWriteWaitsForTheCoordinator() {
    participant.verify(leader, "tx", PRODUCER, results::add);
    assertThat(results).isEmpty();
    confirm();
    assertThat(results).containsExactly(ErrorCode.NONE);
  }

  @Test
  void markerThatOvertakesTheVerificationRejectsTheWrite() {
    participant.verify(leader, "tx", PRODUCER, results::add);
    leader.append(marker(false));
    confirm();
    assertThat(results).singleElement().isNotEqualTo(ErrorCode.NONE);
  }

  @Test
  void markerOfAnEarlierCoordinatorIsFenced() {
    writeMarker(2);
    writeMarker(1);
    assertThat(results).containsExactly(ErrorCode.NONE, ErrorCode.TRANSACTION_COORDINATOR_FENCED);
  }

  @Test
  void repeatedMarkerDoesNotEndTheNextTransaction() {
    writeMarker(0);
    leader.append(transactional(0));
    writeMarker(0);
    assertThat(leader.log().producers().hasOngoingTransaction(PRODUCER)).isTrue();
  }

  private void confirm() {
    broker.takeRequests(ToCoordinator.class).getFirst().respond().accept(StatusResponse.OK);
  }

  private void writeMarker(int coordinatorEpoch) {
    participant.writeMarker(
        new WriteTxnMarker(P0, PRODUCER, new Marker(true, coordinatorEpoch)), results::add);
    broker.replicate(leader);
  }
}
