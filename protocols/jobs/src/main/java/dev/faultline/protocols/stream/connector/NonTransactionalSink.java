package dev.faultline.protocols.stream.connector;

import dev.faultline.node.Context;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import java.util.function.Consumer;

/** The sink for the guarantees {@code none} and {@code at-least-once}. It has no state. */
final class NonTransactionalSink extends KafkaSink {
  private final boolean flushes;

  NonTransactionalSink(
      Context<KafkaMessage> outer,
      EmbeddedKafkaCluster cluster,
      long attempt,
      int subtask,
      Runnable onFailure) {
    super(outer, cluster, attempt, subtask, onFailure);
    this.flushes = cluster.config().guarantee() == DeliveryGuarantee.AT_LEAST_ONCE;
  }

  @Override
  void recover(SinkState restored, Runnable ready) {
    context.defer(ready);
  }

  @Override
  void prepare(long checkpoint, Consumer<SinkState> done) {
    Runnable finish = () -> done.accept(SinkState.INITIAL);
    if (flushes) {
      sender.flush(finish);
    } else {
      context.defer(finish);
    }
  }

  @Override
  public void commit(long checkpoint) {}
}
