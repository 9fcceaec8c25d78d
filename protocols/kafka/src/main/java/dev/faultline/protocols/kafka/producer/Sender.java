package dev.faultline.protocols.kafka.producer;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaFact.Acknowledged;
import dev.faultline.protocols.kafka.KafkaFact.BatchCut;
import dev.faultline.protocols.kafka.KafkaFact.BatchDelayed;
import dev.faultline.protocols.kafka.KafkaFact.SendFailed;
import dev.faultline.protocols.kafka.KafkaFact.TimedOutWithFullBuffer;
import dev.faultline.protocols.kafka.KafkaFact.WorkPending;
import dev.faultline.protocols.kafka.client.CoordinatorClient;
import dev.faultline.protocols.kafka.client.MetadataCache;
import dev.faultline.protocols.kafka.config.Acks;
import dev.faultline.protocols.kafka.config.ProducerConfig;
import dev.faultline.protocols.kafka.config.RecordLimits;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.log.LogPosition;
import dev.faultline.protocols.kafka.log.LogRecord;
import dev.faultline.protocols.kafka.log.ProducerEpoch;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.rpc.Backoff;
import dev.faultline.protocols.kafka.rpc.ClientConnection;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import dev.faultline.protocols.kafka.rpc.NetworkClient;
import dev.faultline.protocols.kafka.rpc.Request.PartitionBatch;
import dev.faultline.protocols.kafka.rpc.Request.Produce;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.ProduceResponse;
import dev.faultline.protocols.kafka.rpc.Response.ProduceResult;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** Collects records into batches, sends them to the leaders, and retries until they expire. */
public final class Sender {
  private static final long NOTABLE_DELAY_NANOS = 1_000_000_000;
  private static final String EXPIRED = "TimeoutException";
  private static final String NO_LEADER = "LeaderNotAvailable";

  private final Context<?> context;
  private final ProducerConfig config;
  private final int recordBytes;
  private final int recordsOfBatchSize;
  private final SendAdmission admission;
  private final NetworkClient network;
  private final MetadataCache metadata;
  private final KafkaClusterSetup setup;
  private final Backoff backoff;
  private final Timer expiry;
  private final Map<TopicPartition, PartitionQueue> queues = new LinkedHashMap<>();
  private final Map<NodeId, Destination> destinations = new LinkedHashMap<>();

  /** The batches from the oldest incomplete one on, which is the order in which they expire. */
  private final Deque<ProducerBatch> batches = new ArrayDeque<>();

  private Optional<String> transactionalId;
  private ProducerEpoch producer = ProducerEpoch.NONE;
  private @Nullable Runnable onFlushed;

  /** The requests with {@code acks=0} that are still on their way to a broker. */
  private int unreadRequests;

  /** Stands for FindCoordinator; null until a coordinator is needed. */
  private @Nullable MetadataCache coordinatorLookup;

  public Sender(Context<KafkaMessage> context, KafkaClusterSetup setup, ProducerConfig config) {
    this.context = context;
    this.config = config;
    this.recordBytes = setup.config().recordBytes();
    this.recordsOfBatchSize = (config.batchSize() - RecordLimits.BATCH_OVERHEAD) / recordBytes;
    this.network =
        new NetworkClient(context, NetworkClient.Settings.of(config), this::connectionChanged);
    this.metadata = new MetadataCache(context, setup, config, network, this::reroute);
    this.transactionalId = config.transactionalId().map(prefix -> prefix + "-" + context.self());
    this.backoff = Backoff.ofRetries(config);
    this.setup = setup;
    this.admission =
        new SendAdmission(context, config, recordBytes, metadata, this::append, this::reject);
    this.expiry = context.timer("delivery timeout", this::expire);
  }

  public void start() {
    metadata.requestUpdate();
    if (config.isIdempotent() && transactionalId.isEmpty()) {
      producer = ProducerEpoch.allocate(context.random());
    }
  }

  public NetworkClient network() {
    return network;
  }

  Optional<String> transactionalId() {
    return transactionalId;
  }

  /** {@code Sender.maybeFindCoordinatorAndRetry}: finding a coordinator reveals no new leaders. */
  public CoordinatorClient coordinator(TopicPartition partition) {
    if (coordinatorLookup == null) {
      coordinatorLookup = new MetadataCache(context, setup, config, network, () -> {});
    }
    return new CoordinatorClient(context, config, network, coordinatorLookup, partition);
  }

  int partitionCount(ResolvedTopicConfig topic) {
    return metadata.partitionCount(topic);
  }

  ProducerEpoch producer() {
    return producer;
  }

  void use(ProducerEpoch next) {
    producer = next;
  }

  /** Continues under another transactional id. No batch may be incomplete. */
  public void use(String id, ProducerEpoch next) {
    transactionalId = Optional.of(id);
    producer = next;
  }

  public void send(TopicPartition partition, LogRecord record, SendCallback callback) {
    PartitionQueue queue = queues.computeIfAbsent(partition, this::newQueue);
    if (admission.rejectIfTooLarge(callback)) {
      return;
    }
    if (isIdle()) {
      context.report(new WorkPending(true));
    } else {
      queue.sealOverdueBatch(context.nanoTime());
    }
    if (!admission.admit(queue, record, callback)) {
      // An exhausted buffer ends all lingering.
      destinations.values().forEach(Destination::wake);
    }
  }

  private boolean isIdle() {
    return batches.isEmpty() && !admission.hasBlockedSends();
  }

  /** A run must not end while records that count as sent have yet to arrive. */
  private void reportIfFinished() {
    if (isIdle() && unreadRequests == 0) {
      context.report(new WorkPending(false));
    }
  }

  private void reject(SendCallback callback) {
    reportIfFinished();
    callback.completed(SendOutcome.FAILED);
    notifyIfFlushed();
  }

  private void append(PartitionQueue queue, LogRecord record, SendCallback callback) {
    if (queue.batchRecords < recordsOfBatchSize && queue.wouldJoinFullBatch(context.nanoTime())) {
      context.report(new BatchCut(queue.partition));
    }
    ProducerBatch batch = queue.append(record, callback, context.nanoTime());
    if (batch.records.size() == 1) {
      admission.batchCreated();
      batch.timestampMillis = context.clock().millis();
      batches.addLast(batch);
      if (!expiry.isRunning()) {
        expiry.restart(config.deliveryTimeout());
      }
    }
    if (batch.records.size() == 1 || queue.isFull(batch)) {
      route(queue);
    }
  }

  private PartitionQueue newQueue(TopicPartition partition) {
    int records = recordsOfBatchSize;
    if (config.acks() != Acks.NONE) {
      // Kafka's producer splits a batch that is refused for its size (KIP-126), if it is told so.
      records = Math.min(records, setup.layout().topic(partition).limits().maxRecords(recordBytes));
    }
    return new PartitionQueue(partition, config, records);
  }

  /** Sends without lingering, and runs the action when no batch is incomplete. */
  public void flush(Runnable action) {
    onFlushed = action;
    destinations.values().forEach(Destination::wake);
    notifyIfFlushed();
  }

  private void notifyIfFlushed() {
    if (onFlushed != null && isIdle()) {
      context.defer(onFlushed);
      onFlushed = null;
    }
  }

  /** Gives up on all incomplete batches. */
  void abandonAll() {
    admission.rejectBlockedSends();
    List.copyOf(batches).forEach(this::fail);
  }

  private void route(PartitionQueue queue) {
    if (queue.isEmpty()) {
      return;
    }
    Optional<NodeId> leader = metadata.leader(queue.partition);
    if (leader.isPresent()) {
      destinations.computeIfAbsent(leader.get(), Destination::new).add(queue);
    } else if (metadata.state(queue.partition).leader().isEmpty()) {
      queue.reportError(NO_LEADER);
    }
  }

  private void reroute() {
    destinations.values().forEach(destination -> destination.waiting.clear());
    queues.values().forEach(this::route);
    admission.unblockSends();
  }

  private void connectionChanged(NodeId broker, boolean isReady) {
    if (!isReady) {
      metadata.requestUpdate();
    }
    Destination destination = destinations.computeIfAbsent(broker, Destination::new);
    if (!isReady) {
      destination.waiting.forEach(queue -> queue.reportError(ErrorCode.NETWORK_EXCEPTION.label()));
    }
    destination.wake();
  }

  /** A broker, with the non-empty queues of the partitions that it leads. */
  private final class Destination {
    private final SequencedSet<PartitionQueue> waiting = new LinkedHashSet<>();
    private final Timer linger = context.timer("linger", this::drain);
    private final ClientConnection connection;
    private boolean awake;

    /** With {@code acks=0}: whether a request waits for room in the socket's send buffer. */
    private boolean isWriteBlocked;

    Destination(NodeId broker) {
      this.connection = network.to(broker);
    }

    void add(PartitionQueue queue) {
      waiting.add(queue);
      if (connection.failures() > 0) {
        queue.reportError(ErrorCode.NETWORK_EXCEPTION.label());
      }
      wake();
    }

    void wake() {
      if (!awake) {
        awake = true;
        context.defer(this::drain);
      }
    }

    private void drain() {
      awake = false;
      waiting.removeIf(PartitionQueue::isEmpty);
      if (!waiting.isEmpty()) {
        connection.connect();
      }
      while (connection.isReady() && hasRoom()) {
        List<ProducerBatch> ready = readyBatches();
        if (ready.isEmpty()) {
          return;
        }
        produce(ready.size() > 1 ? fittingRequest(ready) : ready);
      }
    }

    private boolean hasRoom() {
      return config.acks() == Acks.NONE
          ? !isWriteBlocked
          : connection.inFlight() < config.maxInFlightRequestsPerConnection();
    }

    /** Once one batch is due, the request also takes those that could linger for longer. */
    private List<ProducerBatch> readyBatches() {
      long now = context.nanoTime();
      long shortestWait = Long.MAX_VALUE;
      List<ProducerBatch> ready = new ArrayList<>();
      for (PartitionQueue queue : waiting) {
        ProducerBatch batch = queue.next();
        if (batch != null) {
          long wait = dueAt(batch) - now;
          shortestWait = Math.min(shortestWait, wait);
          if (wait <= 0 || batch.attempts == 0) {
            ready.add(batch);
          }
        }
      }
      if (shortestWait > 0 && shortestWait != Long.MAX_VALUE) {
        linger.restart(shortestWait);
      }
      return shortestWait <= 0 ? ready : List.of();
    }

    /**
     * {@code RecordAccumulator.drainBatchesForOneNode}: a request has at most {@code
     * max.request.size}, and the next one begins with the partitions that were left out.
     */
    private List<ProducerBatch> fittingRequest(List<ProducerBatch> ready) {
      long bytes = 0;
      for (int i = 0; i < ready.size(); i++) {
        bytes += RecordLimits.BATCH_OVERHEAD + (long) ready.get(i).records.size() * recordBytes;
        if (i > 0 && bytes > config.maxRequestSize()) {
          List<ProducerBatch> fitting = ready.subList(0, i);
          fitting.forEach(batch -> waiting.addLast(batch.queue));
          return fitting;
        }
      }
      return ready;
    }

    private void produce(List<ProducerBatch> ready) {
      List<PartitionBatch> content = new ArrayList<>(ready.size());
      long bytes = 0;
      for (ProducerBatch batch : ready) {
        batch.lastLeaderEpoch = leaderEpoch(batch);
        batch.sentAt = context.nanoTime();
        content.add(
            new PartitionBatch(
                batch.queue.partition,
                batch.queue.dispatch(batch, producer),
                batch.timestampMillis));
        bytes += (long) batch.records.size() * recordBytes;
      }
      Produce request =
          new Produce(config.acks(), config.requestTimeout(), transactionalId, content, bytes);
      if (config.acks() != Acks.NONE) {
        connection.send(request, config.requestTimeout(), response -> responded(ready, response));
      } else {
        write(request, ready);
      }
    }

    /**
     * {@code NetworkClient.handleCompletedSends}: with {@code acks=0} a request is complete once
     * the socket has taken it. Only one that does not fit can time out, and the broker never reads
     * it.
     */
    private void write(Produce request, List<ProducerBatch> ready) {
      if (connection.sendBuffer().isFull()) {
        isWriteBlocked = true;
        connection
            .sendBuffer()
            .awaitRoom(config.requestTimeout(), () -> resumeWrite(request, ready));
        return;
      }
      unreadRequests++;
      connection.write(
          request,
          response -> {
            unreadRequests--;
            reportIfFinished();
            responded(ready, response);
          });
      for (ProducerBatch batch : ready) {
        if (!batch.done) {
          acknowledge(batch, LogPosition.START);
        }
      }
    }

    private void resumeWrite(Produce request, List<ProducerBatch> ready) {
      isWriteBlocked = false;
      if (connection.isReady()) {
        write(request, ready);
      } else {
        ready.forEach(batch -> received(batch, null));
      }
      wake();
    }

    private void responded(List<ProducerBatch> sent, Response response) {
      for (int i = 0; i < sent.size(); i++) {
        received(
            sent.get(i), response instanceof ProduceResponse all ? all.results().get(i) : null);
      }
      wake();
    }
  }

  /** KIP-951: a retry at a new leader does not back off. */
  private long dueAt(ProducerBatch batch) {
    if (batch.attempts > 0) {
      return leaderEpoch(batch) > batch.lastLeaderEpoch ? batch.createdAt : batch.retryAt;
    }
    return batch.createdAt
        + (onFlushed != null || admission.hasBlockedSends() || batch.queue.isFull(batch)
            ? 0
            : config.linger().toNanos());
  }

  private int leaderEpoch(ProducerBatch batch) {
    return metadata.state(batch.queue.partition).leaderEpoch();
  }

  /** Handles the result of an attempt, which is null if the connection failed. */
  private void received(ProducerBatch batch, @Nullable ProduceResult result) {
    ErrorCode error = result == null ? ErrorCode.NETWORK_EXCEPTION : result.error();
    if (result != null) {
      metadata.update(batch.queue.partition, result.current());
    } else if (!batch.done
        && admission.isBufferFull()
        && context.nanoTime() - batch.sentAt >= config.requestTimeout().toNanos()) {
      context.report(new TimedOutWithFullBuffer());
    }
    if (error.invalidatesMetadata()) {
      metadata.requestUpdate();
    }
    if (batch.done) {
      return;
    }
    batch.inFlight = false;
    batch.mayBeWritten |= !error.precedesAppend();
    if (result != null && error == ErrorCode.NONE) {
      acknowledge(batch, result.end());
      return;
    }
    // A batch that is out of order behind a failed one does not say why that one failed.
    if (error != ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER || batch.wasOldest) {
      batch.queue.reportError(error.label());
    }
    if (batch.attempts <= config.retries()
        && (error.isRetriable() || (result != null && resolvesSequence(batch, result)))) {
      batch.retryAt = context.nanoTime() + backoff.nanos(batch.attempts - 1, context.random());
      batch.queue.requeue(batch);
      route(batch.queue);
    } else {
      batch.reportError(error.label());
      fail(batch);
    }
  }

  /** A batch is out of order behind one that will be retried, or behind a gap that never closes. */
  private boolean resolvesSequence(ProducerBatch batch, ProduceResult result) {
    if (result.error() != ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER) {
      return false;
    }
    if (!batch.wasOldest || result.current().leaderEpoch() < leaderEpoch(batch)) {
      return true;
    }
    if (transactionalId.isEmpty()) {
      batch.queue.noteSequenceGap();
    }
    return transactionalId.isEmpty();
  }

  private void expire() {
    while (!batches.isEmpty()) {
      long left =
          batches.getFirst().createdAt + config.deliveryTimeout().toNanos() - context.nanoTime();
      if (left > 0) {
        expiry.restart(left);
        return;
      }
      ProducerBatch expired = batches.getFirst();
      expired.reportError(expiryError(expired));
      fail(expired);
    }
  }

  /**
   * Keeps the cause of an expiry. The figures already say of an unknown outcome that it timed out,
   * but the sends of a transaction fail with it.
   */
  private String expiryError(ProducerBatch batch) {
    boolean isUnknown = failure(batch) == SendOutcome.UNKNOWN && transactionalId.isEmpty();
    return batch
        .queue
        .lastError()
        .map(cause -> isUnknown ? cause : EXPIRED + " after " + cause)
        .orElse(EXPIRED);
  }

  private void acknowledge(ProducerBatch batch, LogPosition end) {
    context.report(
        new Acknowledged(batch.queue.partition, end, Objects.requireNonNull(batch.closed)));
    batch.queue.clearError();
    complete(batch, SendOutcome.ACKNOWLEDGED);
  }

  private void fail(ProducerBatch batch) {
    if (!batch.done) {
      if (batch.closed != null) {
        context.report(new SendFailed(batch.queue.partition, batch.closed.producer()));
      }
      complete(batch, failure(batch));
    }
  }

  private static SendOutcome failure(ProducerBatch batch) {
    return batch.inFlight || batch.mayBeWritten ? SendOutcome.UNKNOWN : SendOutcome.FAILED;
  }

  private void complete(ProducerBatch batch, SendOutcome outcome) {
    long waited = context.nanoTime() - batch.createdAt;
    if (waited > config.linger().toNanos() + NOTABLE_DELAY_NANOS) {
      context.report(new BatchDelayed(batch.queue.partition, waited));
    }
    batch.done = true;
    batch.queue.remove(batch);
    admission.batchCompleted();
    while (!batches.isEmpty() && batches.getFirst().done) {
      batches.removeFirst();
    }
    reportIfFinished();
    route(batch.queue);
    for (SendCallback callback : batch.callbacks) {
      callback.completed(outcome);
    }
    admission.unblockSends();
    notifyIfFlushed();
  }
}
