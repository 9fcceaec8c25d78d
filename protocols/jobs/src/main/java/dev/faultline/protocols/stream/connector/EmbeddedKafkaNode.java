package dev.faultline.protocols.stream.connector;

import dev.faultline.history.Outcome;
import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.protocols.kafka.producer.ProducerNode;
import dev.faultline.protocols.kafka.producer.RecordsWorkloadService;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.function.Consumer;
import java.util.function.Function;

/** A node of Kafka in a system whose messages wrap Kafka's. */
class EmbeddedKafkaNode<M> implements Node<M>, ConnectionListener<M> {
  private final Node<KafkaMessage> node;
  private final Function<M, KafkaMessage> unwrap;

  EmbeddedKafkaNode(Node<KafkaMessage> node, Function<M, KafkaMessage> unwrap) {
    this.node = node;
    this.unwrap = unwrap;
  }

  @Override
  public void start() {
    node.start();
  }

  @Override
  public void receive(NodeId from, M message) {
    node.receive(from, unwrap.apply(message));
  }

  @Override
  @SuppressWarnings("unchecked") // A node listens for the messages that it sends.
  public void refused(NodeId peer, M message) {
    if (node instanceof ConnectionListener<?> listener) {
      ((ConnectionListener<KafkaMessage>) listener).refused(peer, unwrap.apply(message));
    }
  }

  @Override
  public void disconnected(NodeId peer) {
    if (node instanceof ConnectionListener<?> listener) {
      listener.disconnected(peer);
    }
  }

  @Override
  public void stop(Shutdown shutdown) {
    node.stop(shutdown);
  }

  @Override
  public Record view() {
    return node.view();
  }

  /** The client of the workload. */
  static final class Producer<M> extends EmbeddedKafkaNode<M>
      implements Client<M, RecordsWorkloadService.Send, RecordsWorkloadService.Sent> {
    private final ProducerNode producer;

    Producer(ProducerNode producer, Function<M, KafkaMessage> unwrap) {
      super(producer, unwrap);
      this.producer = producer;
    }

    @Override
    public void invoke(
        RecordsWorkloadService.Send send, Consumer<Outcome<RecordsWorkloadService.Sent>> done) {
      producer.invoke(send, done);
    }

    @Override
    public void invoke(
        RecordsWorkloadService.Send send,
        long timeoutNanos,
        OperationLabels labels,
        Consumer<Outcome<RecordsWorkloadService.Sent>> done) {
      producer.invoke(send, timeoutNanos, labels, done);
    }
  }
}
