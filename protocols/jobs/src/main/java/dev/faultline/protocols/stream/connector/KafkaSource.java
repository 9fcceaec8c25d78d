package dev.faultline.protocols.stream.connector;

import dev.faultline.node.Context;
import dev.faultline.protocols.kafka.client.MetadataCache;
import dev.faultline.protocols.kafka.config.ConsumerConfig;
import dev.faultline.protocols.kafka.consumer.Fetcher;
import dev.faultline.protocols.kafka.consumer.PolledRecords;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import dev.faultline.protocols.kafka.rpc.NetworkClient;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads some partitions of the input topic from given offsets, without a consumer group. */
public final class KafkaSource extends KafkaClient {
  private final List<TopicPartition> input;
  private final List<SourceOffset> start;
  private final NetworkClient network;
  private final Fetcher fetcher;
  private final Deque<Event> polled = new ArrayDeque<>();

  // By partition: the offset of the next event to emit, and its number of events in the queue.
  private final long[] offsets;
  private final int[] queued;

  /**
   * Starts to fetch. Runs {@code onRecords} whenever {@link #poll} may have more, and {@code
   * onFailure} if it cannot find where to start.
   */
  public KafkaSource(
      Context<KafkaMessage> outer,
      EmbeddedKafkaCluster cluster,
      List<SourceOffset> start,
      Runnable onRecords,
      Runnable onFailure) {
    super(outer);
    ConsumerConfig config = cluster.config().consumer();
    this.input = cluster.input();
    this.start = List.copyOf(start);
    this.offsets = new long[input.size()];
    this.queued = new int[input.size()];
    this.network =
        new NetworkClient(context, NetworkClient.Settings.of(config), (peer, isReady) -> {});
    MetadataCache metadata =
        new MetadataCache(context, cluster.setup(), config, network, this::reroute);
    this.fetcher = new Fetcher(context, "source", config, network, metadata, null, onRecords);
    for (SourceOffset each : start) {
      offsets[each.partition()] = each.offset();
      fetcher.seek(input.get(each.partition()), each.offset());
    }
    reroute();
    if (start.stream().anyMatch(each -> each.offset() == 0)) {
      // A fetch stands for ListOffsets, and a broker holds it while the partition is empty.
      context
          .timer("position timeout", () -> checkPositions(onFailure))
          .restart(config.defaultApiTimeout().plus(config.fetchMaxWait()));
    }
  }

  /**
   * Flink stores no offset until a record is read, and its {@code KafkaPartitionSplitReader} then
   * calls {@code position}, which asks the leader.
   */
  private void checkPositions(Runnable onFailure) {
    if (start.stream()
        .anyMatch(
            each -> each.offset() == 0 && fetcher.awaitsLeader(input.get(each.partition())))) {
      onFailure.run();
    }
  }

  private void reroute() {
    fetcher.reroute();
  }

  @Override
  NetworkClient network() {
    return network;
  }

  /** Returns the next event, if one has arrived. A source that is not polled stops fetching. */
  public @Nullable Event poll() {
    if (polled.isEmpty()) {
      fetcher.poll().forEach(this::enqueue);
    }
    Event event = polled.pollFirst();
    if (event != null) {
      offsets[event.partition()] = event.offset() + 1;
      queued[event.partition()]--;
    }
    return event;
  }

  private void enqueue(PolledRecords records) {
    LogEntry entry = records.entry();
    int partition = records.partition().id();
    for (long offset = records.from(); offset < records.end().offset(); offset++) {
      InputRecord record =
          InputRecord.of(entry.batch().records().get((int) (offset - entry.baseOffset())));
      polled.addLast(new Event(record.key(), record.timestamp(), partition, offset));
      queued[partition]++;
    }
  }

  /** Returns whether events of a partition have been fetched and not yet polled. */
  public boolean hasRecords(int partition) {
    return queued[partition] > 0 || fetcher.hasRecords(input.get(partition));
  }

  /** Returns the offsets after the events that {@link #poll} has returned. */
  public List<SourceOffset> offsets() {
    return start.stream()
        .map(each -> new SourceOffset(each.partition(), offsets[each.partition()]))
        .toList();
  }
}
