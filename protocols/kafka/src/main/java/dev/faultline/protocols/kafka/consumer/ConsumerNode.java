package dev.faultline.protocols.kafka.consumer;

import dev.faultline.node.ConnectionListener;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaFact.CommitSyncFailed;
import dev.faultline.protocols.kafka.KafkaFact.PollIntervalExceeded;
import dev.faultline.protocols.kafka.KafkaFact.Processed;
import dev.faultline.protocols.kafka.KafkaFact.WorkPending;
import dev.faultline.protocols.kafka.KafkaSafetyRules;
import dev.faultline.protocols.kafka.client.CoordinatorClient;
import dev.faultline.protocols.kafka.client.MetadataCache;
import dev.faultline.protocols.kafka.config.ConsumerConfig;
import dev.faultline.protocols.kafka.config.OffsetReset;
import dev.faultline.protocols.kafka.config.RebalanceProtocol;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.log.LogRecord.GroupOffset;
import dev.faultline.protocols.kafka.log.LogRecord.OffsetAndEpoch;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import dev.faultline.protocols.kafka.rpc.NetworkClient;
import dev.faultline.protocols.kafka.rpc.Request.OffsetCommit;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An application that polls records, processes them, writes its outputs and commits offsets. */
public final class ConsumerNode
    implements Node<KafkaMessage>, ConnectionListener<KafkaMessage>, GroupMembership.PollLoop {
  /** An idle poll loop goes round at most this often. */
  private static final long MIN_COMMIT_INTERVAL_NANOS = 1_000_000;

  private final Context<KafkaMessage> context;
  private final KafkaSafetyRules rules;
  private final ResolvedConsumerGroup group;
  private final ConsumerConfig config;
  private final List<NetworkClient> networks;
  private final MetadataCache metadata;

  /** Stands for FindCoordinator. */
  private final MetadataCache coordinatorLookup;

  private final CoordinatorClient coordinator;
  private final Fetcher fetcher;
  private final GroupMembership membership;
  private final RecordProcessor processor;
  private final @Nullable TransformOutputProducer output;
  private final Timer autoCommit;
  private final Timer pollInterval;
  private final boolean commitsEachRecord;

  /** Spring's {@code assignmentCommitOption}, so that a later reset skips nothing. */
  private final boolean commitsOnAssignment;

  /** If each record is committed: what is left of the poll, beginning with the current record. */
  private final Deque<PolledRecords> uncommitted = new ArrayDeque<>();

  /** Whether the application's thread is processing or blocked, and so does not poll. */
  private boolean busy = true;

  private int partitionCount;
  private @Nullable Shutdown shutdown;

  public ConsumerNode(
      Context<KafkaMessage> context, KafkaClusterSetup setup, ResolvedConsumerGroup group) {
    this.context = context;
    this.rules = setup.rules();
    this.group = group;
    this.config = group.consumer();
    this.partitionCount = group.topic().partitions();
    this.commitsEachRecord = group.commitsEachRecord();
    this.commitsOnAssignment =
        config.isCommittedBySpring() && config.autoOffsetReset() == OffsetReset.LATEST;
    NetworkClient network = newNetwork(this::connectionChanged);
    this.metadata = new MetadataCache(context, setup, config, network, this::metadataUpdated);
    // As in Kafka, losing the coordinator neither ends a fetch nor reveals a new leader.
    NetworkClient toCoordinator = newNetwork((peer, isReady) -> {});
    this.coordinatorLookup =
        new MetadataCache(context, setup, config, network, this::coordinatorLookedUp);
    this.coordinator =
        new CoordinatorClient(
            context,
            config,
            toCoordinator,
            coordinatorLookup,
            setup.layout().offsetsPartition(group));
    this.fetcher =
        new Fetcher(context, group.name(), config, network, metadata, coordinator, this::poll);
    this.membership =
        config.rebalanceProtocol() == RebalanceProtocol.CONSUMER
            ? new ConsumerMembership(
                context,
                group,
                coordinator,
                fetcher,
                this,
                setup.broker().groupConsumerHeartbeatInterval())
            : new ClassicMembership(context, group, coordinator, fetcher, this);
    this.processor =
        new RecordProcessor(context, group.processing(), this::processed, this::allProcessed);
    this.output =
        group.output().isPresent()
            ? new TransformOutputProducer(context, setup, group, this::outputsFinished)
            : null;
    this.networks =
        Stream.of(network, toCoordinator, output == null ? network : output.network())
            .distinct()
            .toList();
    this.autoCommit = context.timer("auto-commit", this::poll);
    this.pollInterval = context.timer("max poll interval", this::pollIntervalExceeded);
  }

  private NetworkClient newNetwork(NetworkClient.Listener listener) {
    return new NetworkClient(context, NetworkClient.Settings.of(config), listener);
  }

  /** {@code DefaultMetadataUpdater.handleServerDisconnect}. */
  private void connectionChanged(NodeId broker, boolean isReady) {
    if (!isReady) {
      metadata.requestUpdate();
    }
  }

  /** {@code AbstractCoordinator.ensureCoordinatorReady} refreshes the metadata after a failure. */
  private void coordinatorLookedUp() {
    if (config.rebalanceProtocol() != RebalanceProtocol.CONSUMER
        && coordinatorLookup.state(coordinator.partition()).leader().isEmpty()) {
      metadata.requestUpdate();
    }
  }

  @Override
  public void start() {
    metadata.requestUpdate();
    coordinatorLookup.requestUpdate();
    if (config.enableAutoCommit()) {
      autoCommit.restart(TimerPhase.firstDelay(context, config.autoCommitInterval()));
    }
    if (output == null) {
      resume();
    } else {
      output.start();
    }
  }

  private void metadataUpdated() {
    fetcher.reroute();
    int count = metadata.partitionCount(group.topic());
    if (count > partitionCount) {
      partitionCount = count;
      poll();
    }
  }

  @Override
  public int partitionCount() {
    return partitionCount;
  }

  @Override
  public void poll() {
    if (!busy && shutdown != null) {
      close(shutdown);
    }
    if (!busy) {
      membership.poll();
    }
    if (!busy && commitsOnAssignment) {
      commitInitialPositions();
    }
    while (!busy) {
      // An auto-commit covers what earlier polls returned, whether or not it has been processed.
      if (config.enableAutoCommit() && !autoCommit.isRunning()) {
        autoCommit.restart(
            Math.max(MIN_COMMIT_INTERVAL_NANOS, config.autoCommitInterval().toNanos()));
        commit(Duration.ZERO, () -> {});
      }
      List<PolledRecords> records = fetcher.poll();
      if (records.isEmpty()) {
        return;
      }
      process(records);
    }
  }

  private void commitInitialPositions() {
    List<GroupOffset> initial = fetcher.takeInitialPositions();
    if (!initial.isEmpty()) {
      busy = true;
      commitSync(initial, this::resume);
    }
  }

  private void process(List<PolledRecords> records) {
    if (rules.commitsBeforeProcessing()) {
      commit(Duration.ZERO, () -> {});
    }
    busy = !(group.async() && config.enableAutoCommit());
    if (busy) {
      pollInterval.restart(config.maxPollInterval());
    }
    if (commitsEachRecord) {
      uncommitted.addAll(records);
      processNextRecord();
      return;
    }
    processor.submit(records);
    if (group.async()) {
      context.report(new WorkPending(true));
      if (busy) {
        commitAndResume();
      }
    }
  }

  private void processNextRecord() {
    PolledRecords first = uncommitted.peekFirst();
    if (first == null) {
      resume();
    } else {
      processor.submit(List.of(first.before(first.from() + 1)));
    }
  }

  private void commitRecord() {
    PolledRecords first = uncommitted.removeFirst();
    long next = first.from() + 1;
    if (next < first.end().offset()) {
      uncommitted.addFirst(new PolledRecords(first.partition(), first.entry(), next, first.end()));
    }
    commitSync(
        List.of(new OffsetAndEpoch(first.partition(), next, first.end().epoch())),
        this::processNextRecord);
  }

  private void processed(PolledRecords records) {
    context.report(new Processed(group.name(), records.partition(), records.from(), records.end()));
    if (output != null) {
      output.write(records);
    }
  }

  private void allProcessed() {
    if (output != null) {
      output.finish(coordinator, membership.offsetCommit());
    } else if (group.async()) {
      context.report(new WorkPending(false));
    } else {
      commitAndResume();
    }
  }

  private void outputsFinished(boolean written) {
    if (!written) {
      uncommitted.clear();
      fetcher.rewind();
    }
    commitAndResume();
  }

  private void commitAndResume() {
    if (config.enableAutoCommit() || group.exactlyOnce()) {
      resume();
    } else if (!uncommitted.isEmpty()) {
      commitRecord();
    } else {
      commit(config.defaultApiTimeout(), this::resume);
    }
  }

  private void resume() {
    busy = false;
    pollInterval.cancel();
    poll();
  }

  @Override
  public void afterAutoCommit(Runnable action) {
    autoCommitWithin(
        config.maxPollInterval(),
        () -> {
          action.run();
          resume();
        });
  }

  private void autoCommitWithin(Duration retryFor, Runnable done) {
    busy = true;
    if (config.enableAutoCommit()) {
      commit(retryFor, done);
    } else {
      context.defer(done);
    }
  }

  /**
   * Commits the positions. The application ignores a failure, so records may be processed again.
   */
  private void commit(Duration retryFor, Runnable done) {
    commit(membership.offsetCommit(), retryFor, done);
  }

  private void commitSync(List<GroupOffset> offsets, Runnable done) {
    commit(
        new OffsetCommit(membership.offsetCommit().member(), offsets),
        config.defaultApiTimeout(),
        done);
  }

  private void commit(OffsetCommit commit, Duration retryFor, Runnable done) {
    long deadline = context.nanoTime() + retryFor.toNanos();
    if (commit.offsets().isEmpty()) {
      context.defer(done);
    } else if (!membership.mayCommit()) {
      commitFailed();
      context.defer(done);
    } else {
      coordinator.call(
          commit,
          () -> context.nanoTime() - deadline < 0,
          response -> {
            if (response.error() != ErrorCode.NONE) {
              commitFailed();
            }
            done.run();
          });
    }
  }

  /** Kafka's consumer only logs the failure of an auto-commit. */
  private void commitFailed() {
    if (!config.enableAutoCommit()) {
      context.report(new CommitSyncFailed());
    }
  }

  /** KIP-62: the heartbeat thread leaves the group for an application that has stopped polling. */
  private void pollIntervalExceeded() {
    context.report(new PollIntervalExceeded(group.name()));
    membership.leave(() -> {});
  }

  @Override
  public void stop(Shutdown request) {
    shutdown = request;
    poll();
  }

  private void close(Shutdown request) {
    autoCommitWithin(config.requestTimeout(), () -> membership.leave(request::exit));
  }

  @Override
  public void receive(NodeId from, KafkaMessage message) {
    for (NetworkClient network : networks) {
      network.receive(from, message);
    }
  }

  @Override
  public void refused(NodeId peer, KafkaMessage message) {
    networks.forEach(network -> network.refused(peer, message));
  }

  @Override
  public void disconnected(NodeId peer) {
    networks.forEach(network -> network.disconnected(peer));
  }

  private record View(int generation, boolean busy, List<GroupOffset> positions) {}

  @Override
  public Record view() {
    return new View(membership.offsetCommit().member().epoch(), busy, fetcher.positions());
  }
}
