package dev.faultline.protocols.stream.connector;

import dev.faultline.node.Context;
import dev.faultline.protocols.kafka.log.LogRecord;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.producer.Partitioner;
import dev.faultline.protocols.kafka.producer.SendOutcome;
import dev.faultline.protocols.kafka.producer.Sender;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import dev.faultline.protocols.kafka.rpc.NetworkClient;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes the results of one subtask to the output topic. While {@link #open} or {@link #snapshot}
 * is in progress, the task may call only {@link #commit}. Callbacks never run inside the call.
 */
public abstract sealed class KafkaSink extends KafkaClient
    permits NonTransactionalSink, TransactionalSink {
  final long attempt;
  final int subtask;
  final Sender sender;
  private final List<TopicPartition> output;
  private final Runnable onFailure;

  KafkaSink(
      Context<KafkaMessage> outer,
      EmbeddedKafkaCluster cluster,
      long attempt,
      int subtask,
      Runnable onFailure) {
    super(outer);
    this.attempt = attempt;
    this.subtask = subtask;
    this.onFailure = onFailure;
    this.output = cluster.output();
    this.sender = new Sender(context, cluster.setup(), cluster.sinkProducer());
  }

  /** Creates the configured sink. If a write fails, it closes itself and runs {@code onFailure}. */
  public static KafkaSink create(
      Context<KafkaMessage> context,
      EmbeddedKafkaCluster cluster,
      long attempt,
      int subtask,
      Runnable onFailure) {
    return cluster.config().isTransactional()
        ? new TransactionalSink(context, cluster, attempt, subtask, onFailure)
        : new NonTransactionalSink(context, cluster, attempt, subtask, onFailure);
  }

  public final void open(SinkState restored, Runnable ready) {
    sender.start();
    recover(
        restored,
        () -> {
          context.report(new SinkFact.SinkOpened(attempt, subtask));
          ready.run();
        });
  }

  public final void write(WindowResult result) {
    context.report(new SinkFact.ResultWritten(attempt, subtask, result));
    send(output.get(Partitioner.partition(result.key(), output.size())), result);
  }

  /** Takes the sink's part of a checkpoint, which covers the results written so far. */
  public final void snapshot(long checkpoint, Consumer<SinkState> done) {
    prepare(
        checkpoint,
        state -> {
          context.report(new SinkFact.SinkSnapshot(attempt, subtask, checkpoint, state));
          done.accept(state);
        });
  }

  /** Commits the transactions of this checkpoint and of all earlier ones. */
  public abstract void commit(long checkpoint);

  abstract void recover(SinkState restored, Runnable ready);

  abstract void prepare(long checkpoint, Consumer<SinkState> done);

  void send(TopicPartition partition, WindowResult result) {
    sender.send(
        partition,
        new LogRecord.Payload<>(result),
        delivery -> {
          if (delivery != SendOutcome.ACKNOWLEDGED) {
            fail();
          }
        });
  }

  final void fail() {
    if (context.isOpen()) {
      close();
      onFailure.run();
    }
  }

  @Override
  final NetworkClient network() {
    return sender.network();
  }
}
