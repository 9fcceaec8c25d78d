package dev.faultline.protocols.kafka.producer;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.B1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.P0;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.fixtures.NodeContext;
import dev.faultline.protocols.kafka.fixtures.SetupBuilder;
import dev.faultline.protocols.kafka.log.LogPosition;
import dev.faultline.protocols.kafka.log.LogRecord.Data;
import dev.faultline.protocols.kafka.log.RecordBatch;
import dev.faultline.protocols.kafka.metadata.MetadataImage;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.Connect;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.Connected;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.RequestFrame;
import dev.faultline.protocols.kafka.rpc.KafkaMessage.ResponseFrame;
import dev.faultline.protocols.kafka.rpc.Request.Produce;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.MetadataResponse;
import dev.faultline.protocols.kafka.rpc.Response.ProduceResponse;
import dev.faultline.protocols.kafka.rpc.Response.ProduceResult;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SenderTest {
  private final NodeContext context = new NodeContext();
  private final KafkaClusterSetup setup = new SetupBuilder().build();
  private final MetadataImage image = setup.layout().initialImage();
  private final Sender sender = new Sender(context, setup, setup.config().producer());
  private final List<RequestFrame> requests = new ArrayList<>();

  @BeforeEach
  void sendTwoBatches() {
    sender.start();
    for (int number = 0; number < 2; number++) {
      sender.send(P0, new Data(1, number), delivery -> {});
      runOneSecond();
    }
    assertThat(requests).hasSize(2);
  }

  @Test
  void sequenceErrorBehindAFailedBatchKeepsTheEpoch() {
    respond(0, ErrorCode.NOT_ENOUGH_REPLICAS);
    respond(1, ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
    runOneSecond();
    assertThat(sent(2)).isEqualTo(sent(0));
  }

  @Test
  void sequenceErrorOfTheOldestBatchBumpsTheEpoch() {
    respond(0, ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
    respond(1, ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER);
    runOneSecond();
    assertThat(sent(2).producer()).isEqualTo(sent(0).producer().bumped());
  }

  private RecordBatch sent(int request) {
    return ((Produce) requests.get(request).content()).batches().getFirst().batch();
  }

  private void respond(int request, ErrorCode error) {
    ProduceResult result =
        new ProduceResult(error, LogPosition.START, image.partitions().getFirst());
    sender
        .network()
        .receive(B1, reply(requests.get(request), new ProduceResponse(List.of(result))));
  }

  /** Accepts connections, serves metadata, and collects the produce requests. */
  private void runOneSecond() {
    for (int step = 0; step < 100; step++) {
      context.runMillis(10);
      context.takeSent().forEach(this::serve);
    }
  }

  private void serve(FakeContext.Sent<KafkaMessage> sent) {
    if (sent.message() instanceof Connect(long attempt)) {
      sender.network().receive(NodeId.of(sent.to()), new Connected(attempt, attempt));
    } else if (sent.message() instanceof RequestFrame frame) {
      if (frame.content() instanceof Produce) {
        requests.add(frame);
      } else {
        sender.network().receive(NodeId.of(sent.to()), reply(frame, new MetadataResponse(image)));
      }
    }
  }

  private static ResponseFrame reply(RequestFrame frame, Response response) {
    return new ResponseFrame(response, frame.connection(), frame.correlationId());
  }
}
