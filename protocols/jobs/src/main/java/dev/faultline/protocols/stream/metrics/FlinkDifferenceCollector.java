package dev.faultline.protocols.stream.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.protocols.kafka.KafkaFact.LogRecovered;
import dev.faultline.protocols.stream.FailureCause;
import dev.faultline.protocols.stream.StreamFact.BackPressured;
import dev.faultline.protocols.stream.StreamFact.CheckpointTriggered;
import dev.faultline.protocols.stream.StreamFact.JobFailed;
import dev.faultline.protocols.stream.StreamFact.JobManagerStarted;
import dev.faultline.protocols.stream.StreamFact.JobStarted;
import dev.faultline.protocols.stream.StreamFact.TaskManagerRegistered;
import dev.faultline.protocols.stream.StreamFact.TaskStopped;
import dev.faultline.protocols.stream.StreamFact.WindowSnapshot;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.config.FlinkConfig;
import dev.faultline.protocols.stream.connector.SinkFact.FencingRequested;
import dev.faultline.protocols.stream.connector.SinkFact.SinkOpened;
import dev.faultline.protocols.stream.connector.SinkFact.SinkSnapshot;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Names the differences from Flink that can make a run's result too optimistic. */
public final class FlinkDifferenceCollector implements DiagnosticCollector {
  /** The default of {@code high-availability.zookeeper.client.session-timeout}. */
  private static final Duration LONGEST_LEASE = Duration.ofSeconds(60);

  /** The default of {@code taskmanager.network.memory.max-buffers-per-channel}. */
  private static final int MAX_CHANNEL_BUFFERS = 10;

  private static final Duration SLOW_BARRIER = Duration.ofSeconds(1);

  private static final String WHOLE_JOB = "job";

  private static final Diagnostic JOB_MANAGER_LEASE =
      StreamDiagnostics.LEADER_LEASE
          .of(
              "downtime can be longer: after a job manager's crash, Flink waits until its lease expires (15 s on Kubernetes, 60 s on ZooKeeper)")
          .withSubject("restart");
  private static final Diagnostic REGISTRATION_TIMEOUT =
      StreamDiagnostics.REGISTRATION_TIMEOUT.of(
          "downtime can be longer: a task manager came back after 5 min without a job manager, where Flink's exits (taskmanager.registration.timeout)");
  private static final Diagnostic BLOCKED_TRANSACTION =
      StreamDiagnostics.MAX_BLOCK.of(
          "the job can fail sooner: a sink waited beyond max.block.ms to initialize a transactional producer, which fails Flink's");
  private static final Diagnostic PARTITION_DISCOVERY =
      StreamDiagnostics.PARTITION_DISCOVERY.of(
          "the job can fail: all brokers were down for a minute, which fails Flink's source if it looks for new partitions then (at its start and every 5 min)");
  private static final Diagnostic NO_CHECKPOINTS =
      StreamDiagnostics.STARTING_OFFSETS.of(
          "without checkpoints the job read all input again; a Flink source that starts at the committed or latest offsets replays less, and loses its open windows");
  private static final Diagnostic FLOATING_BUFFERS =
      StreamDiagnostics.FLOATING_BUFFERS.of(
          "checkpoints can take longer: Flink queues up to 10 buffers for one slow subtask, where the run divides the floating ones evenly");

  /** A state of a node or subtask in which Flink differs once it has lasted for some time. */
  private record Condition(Diagnostic difference, Object subject) {}

  private final StreamJobSetup setup;
  private final long durationNanos;
  private final Set<Diagnostic> found = new LinkedHashSet<>();
  private final Map<Condition, Long> deadlines = new LinkedHashMap<>();

  // Never iterated.
  private final Set<NodeId> brokersDown = new HashSet<>();

  private long jobManagerStoppedAt = -1;
  private long checkpointTriggeredAt;
  private long backPressuredAt = -1;
  private boolean hasFailedPermanently;

  public FlinkDifferenceCollector(StreamJobSetup setup, long durationNanos) {
    this.setup = setup;
    this.durationNanos = durationNanos;
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        BackPressured.class,
        CheckpointTriggered.class,
        WindowSnapshot.class,
        FencingRequested.class,
        SinkOpened.class,
        SinkSnapshot.class,
        JobManagerStarted.class,
        JobStarted.class,
        JobFailed.class,
        TaskManagerRegistered.class,
        TaskStopped.class,
        LogRecovered.class,
        Crashed.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (time >= durationNanos || hasFailedPermanently) {
      return;
    }
    switch (fact) {
      case BackPressured pressure -> backPressuredAt = time;
      case CheckpointTriggered triggered -> checkpointTriggeredAt = time;
      case WindowSnapshot snapshot when waitedBehindFullChannel(time) ->
          found.add(FLOATING_BUFFERS);
      case FencingRequested request ->
          begin(
              BLOCKED_TRANSACTION,
              request.subtask(),
              time,
              setup.config().connector().producer().maxBlock());
      case SinkOpened opened -> end(BLOCKED_TRANSACTION, opened.subtask(), time);
      case SinkSnapshot snapshot -> end(BLOCKED_TRANSACTION, snapshot.subtask(), time);
      case JobManagerStarted started
          when jobManagerStoppedAt >= 0 && time - jobManagerStoppedAt < LONGEST_LEASE.toNanos() ->
          found.add(JOB_MANAGER_LEASE);
      case JobStarted started
          when started.attempt() > 1 && setup.flink().checkpointInterval().isEmpty() ->
          found.add(NO_CHECKPOINTS);
      case JobFailed failed -> jobFailed(failed, time);
      case TaskManagerRegistered registered ->
          end(REGISTRATION_TIMEOUT, registered.taskManager(), time);
      case TaskStopped stopped when stopped.cause() == FailureCause.HEARTBEAT_TIMEOUT ->
          begin(REGISTRATION_TIMEOUT, node, time, Duration.ofMinutes(5));
      case LogRecovered recovered -> {
        brokersDown.remove(node);
        end(PARTITION_DISCOVERY, WHOLE_JOB, time);
      }
      case Crashed() -> crashed(node, time);
      default -> {}
    }
  }

  private boolean waitedBehindFullChannel(long time) {
    FlinkConfig flink = setup.flink();
    int mostInFlink =
        Math.min(MAX_CHANNEL_BUFFERS, flink.buffersPerChannel() + flink.floatingBuffersPerGate());
    return flink.channelBuffers() < mostInFlink
        && !flink.unaligned()
        && backPressuredAt >= checkpointTriggeredAt
        && time - checkpointTriggeredAt >= SLOW_BARRIER.toNanos();
  }

  private void jobFailed(JobFailed failed, long time) {
    endSinks(time);
    if (failed.terminal()) {
      hasFailedPermanently = true;
      deadlines.clear();
    }
  }

  private void endSinks(long time) {
    for (int subtask = 0; subtask < setup.parallelism(); subtask++) {
      end(BLOCKED_TRANSACTION, subtask, time);
    }
  }

  private void crashed(NodeId node, long time) {
    List<NodeId> brokers = setup.cluster().layout().plan().brokers();
    deadlines.remove(new Condition(REGISTRATION_TIMEOUT, node));
    if (node.equals(setup.jobManager())) {
      jobManagerStoppedAt = time;
      endSinks(time);
    } else if (brokers.contains(node)
        && brokersDown.add(node)
        && brokersDown.size() == brokers.size()) {
      // The default.api.timeout.ms of the source's admin client.
      begin(PARTITION_DISCOVERY, WHOLE_JOB, time, Duration.ofMinutes(1));
    }
  }

  private void begin(Diagnostic difference, Object subject, long time, Duration tolerated) {
    // A longer time cannot pass, and may not fit into nanoseconds.
    if (tolerated.compareTo(Duration.ofNanos(durationNanos)) < 0) {
      deadlines.putIfAbsent(new Condition(difference, subject), time + tolerated.toNanos());
    }
  }

  private void end(Diagnostic difference, Object subject, long time) {
    Long deadline = deadlines.remove(new Condition(difference, subject));
    if (deadline != null && time > deadline) {
      found.add(difference);
    }
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    for (Condition open : List.copyOf(deadlines.keySet())) {
      // An exit matters only if the task manager is needed again.
      if (!open.difference().equals(REGISTRATION_TIMEOUT)) {
        end(open.difference(), open.subject(), Math.min(end, durationNanos));
      }
    }
    return List.copyOf(found);
  }
}
