package dev.faultline.protocols.kafka.consumer;

import dev.faultline.node.Context;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaFact.SendInvoked;
import dev.faultline.protocols.kafka.KafkaFact.TransactionOutcome;
import dev.faultline.protocols.kafka.client.CoordinatorClient;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.log.LogRecord.Data;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.producer.SendOutcome;
import dev.faultline.protocols.kafka.producer.Sender;
import dev.faultline.protocols.kafka.producer.TransactionManager;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import dev.faultline.protocols.kafka.rpc.NetworkClient;
import dev.faultline.protocols.kafka.rpc.Request.OffsetCommit;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The producing half of a consume-transform-produce loop: one output for each input record. */
final class TransformOutputProducer implements TransactionManager.Listener {
  private final Context<?> context;
  private final ClusterLayout layout;
  private final Sender sender;
  private final @Nullable TransactionManager transactions;
  private final List<TopicPartition> partitions;

  /** Is told whether the outputs of a poll were written, when the writer is ready for more. */
  private final Consumer<Boolean> onFinished;

  private boolean failed;
  private boolean ready;
  private boolean finishing;

  TransformOutputProducer(
      Context<KafkaMessage> context,
      KafkaClusterSetup setup,
      ResolvedConsumerGroup group,
      Consumer<Boolean> onFinished) {
    this.context = context;
    this.layout = setup.layout();
    this.onFinished = onFinished;
    this.sender = new Sender(context, setup, group.producer());
    this.partitions = setup.layout().partitions(group.output().orElseThrow().name());

    this.transactions =
        group.exactlyOnce() ? new TransactionManager(context, setup, sender, this) : null;
  }

  NetworkClient network() {
    return sender.network();
  }

  /** Starts the producer, and reports an empty poll as finished when it is ready. */
  void start() {
    sender.start();
    finishing = true;
    if (transactions == null) {
      ready();
    } else {
      transactions.initialize();
    }
  }

  void write(PolledRecords input) {
    TopicPartition target = partitions.get(input.partition().id() % partitions.size());
    for (long offset = input.from(); offset < input.end().offset() && !failed; offset++) {
      Data output = new Data(input.partition().id(), Math.toIntExact(offset));
      if (layout.isConsumed(target)) {
        context.report(new SendInvoked(target, output));
      }
      if (transactions == null) {
        sender.send(target, output, delivery -> failed |= delivery != SendOutcome.ACKNOWLEDGED);
      } else {
        transactions.send(target, output);
      }
    }
  }

  /** Completes the outputs of a poll; a transaction commits them with the offsets (KIP-447). */
  void finish(CoordinatorClient group, OffsetCommit offsets) {
    finishing = true;
    if (transactions == null) {
      sender.flush(this::ready);
    } else if (!failed) {
      transactions.commitWith(group, offsets);
    } else if (ready) {
      ready();
    }
  }

  @Override
  public void ended(TransactionOutcome outcome) {
    ready = false;
    failed = outcome != TransactionOutcome.COMMITTED;
  }

  @Override
  public void ready() {
    ready = true;
    if (finishing) {
      boolean written = !failed;
      finishing = false;
      failed = false;
      onFinished.accept(written);
    }
  }
}
