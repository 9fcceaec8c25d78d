package dev.faultline.protocols.stream.connector;

import dev.faultline.node.Context;
import dev.faultline.protocols.kafka.log.LogRecord;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.producer.Partitioner;
import dev.faultline.protocols.kafka.producer.SendCallback;
import dev.faultline.protocols.kafka.producer.SendOutcome;
import dev.faultline.protocols.kafka.producer.Sender;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import dev.faultline.protocols.kafka.rpc.NetworkClient;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the results of one subtask to the output topic. While {@link #open}, {@link #snapshot} or
 * {@link #awaitRoom} is in progress, the task may call only {@link #commit}. Callbacks never run
 * inside the call.
 */
public abstract sealed class KafkaSink extends KafkaClient
    permits NonTransactionalSink, TransactionalSink {
  final long attempt;
  final int subtask;
  final Sender sender;
  private final List<TopicPartition> output;
  private final Runnable onFailure;
  private final long bufferCapacity;
  private final long deliveryTimeoutNanos;

  /** The results behind a send that blocks. Their {@code max.block.ms} has not begun. */
  private final Deque<WindowResult> unsent = new ArrayDeque<>();

  private long unacknowledged;
  private @Nullable Runnable onRoom;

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
    this.deliveryTimeoutNanos = cluster.sinkProducer().deliveryTimeout().toNanos();
    this.bufferCapacity = cluster.config().recordsInProducerBuffer();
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
    unsent.addLast(result);
    sendUntilBlocked();
  }

  /** Returns whether a send waits for {@code buffer.memory}, which blocks the task's thread. */
  public final boolean isBlocked() {
    return unacknowledged > bufferCapacity;
  }

  /** Runs the action when a blocked sink has passed all results to its producer. */
  public final void awaitRoom(Runnable action) {
    onRoom = action;
  }

  private void sendUntilBlocked() {
    while (!unsent.isEmpty() && !isBlocked()) {
      WindowResult result = unsent.removeFirst();
      unacknowledged++;
      send(output.get(Partitioner.partition(result.key(), output.size())), result);
    }
  }

  private void acknowledged() {
    boolean wasBlocked = isBlocked();
    unacknowledged--;
    if (wasBlocked) {
      context.defer(this::unblock);
    }
  }

  private void unblock() {
    sendUntilBlocked();
    Runnable action = onRoom;
    if (action != null && !isBlocked()) {
      onRoom = null;
      action.run();
    }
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
    sender.send(partition, new LogRecord.Payload<>(result), new Write());
  }

  /** Fails the sink unless its result is acknowledged. */
  private final class Write implements SendCallback {
    private final long sentAt = context.nanoTime();
    private String lastError = "KafkaException";

    @Override
    public void error(String name) {
      lastError = name;
    }

    @Override
    public void completed(SendOutcome outcome) {
      if (outcome == SendOutcome.ACKNOWLEDGED) {
        acknowledged();
      } else if (context.nanoTime() - sentAt >= deliveryTimeoutNanos) {
        fail("TimeoutException (delivery.timeout.ms expired)");
      } else {
        fail(lastError);
      }
    }
  }

  final void fail(String error) {
    if (context.isOpen()) {
      context.report(new SinkFact.SinkFailed(attempt, error));
      close();
      onFailure.run();
    }
  }

  @Override
  final NetworkClient network() {
    return sender.network();
  }
}
