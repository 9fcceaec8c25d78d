package dev.faultline.protocols.stream.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.disk.Disk;
import dev.faultline.figures.MetricCollector;
import dev.faultline.protocols.kafka.config.ConsumerConfig;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.stream.StreamFact.BackPressured;
import dev.faultline.protocols.stream.StreamFact.CheckpointAborted;
import dev.faultline.protocols.stream.StreamFact.CheckpointCompleted;
import dev.faultline.protocols.stream.StreamFact.JobFailed;
import dev.faultline.protocols.stream.StreamFact.JobStarted;
import dev.faultline.protocols.stream.StreamFact.LateRecord;
import dev.faultline.protocols.stream.StreamFact.PartitionIdle;
import dev.faultline.protocols.stream.StreamFact.RecordRestored;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.config.FlinkConfig;
import dev.faultline.protocols.stream.config.RestartStrategy;
import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.protocols.stream.connector.SinkFact;
import dev.faultline.protocols.stream.invariants.JobRuntimeInvariants;
import dev.faultline.protocols.stream.invariants.StreamInvariants;
import dev.faultline.protocols.stream.jobmanager.JobManagerNode;
import dev.faultline.protocols.stream.metrics.FlinkDifferenceCollector;
import dev.faultline.protocols.stream.metrics.StreamJobMetricCollector;
import dev.faultline.protocols.stream.rpc.AttemptConnections;
import dev.faultline.protocols.stream.rpc.StreamMessage;
import dev.faultline.protocols.stream.rpc.StreamMessage.KafkaFrame;
import dev.faultline.protocols.stream.taskmanager.TaskManagerNode;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.DiagnosticProvider;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.ReplicaSet;
import dev.faultline.simulation.RunDependentDeployment;
import dev.faultline.simulation.RunRequirements;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The job manager and task managers of one job, with its Kafka cluster. */
final class StreamDeployment
    implements DeclaredDeployment<StreamMessage>,
        MetricCollector.Provider,
        DiagnosticProvider,
        RunRequirements,
        RunDependentDeployment {
  /** How often the job may restart in the recovery phase, as earlier faults are detected. */
  private static final int RECOVERY_ROUNDS = 4;

  /** Flink's {@code UPPER_BOUND_MAX_PARALLELISM}. */
  private static final int MAX_KEY_GROUPS = 32_768;

  private final StreamJobSetup setup;
  private final DeploymentSpec<StreamMessage> spec = new DeploymentSpec<>(StreamProtocol.NAME);

  /** Kafka accepts input while the job is down, so all of the job's own servers may stop. */
  StreamDeployment(StreamJobSetup setup) {
    this.setup = setup;
    spec.role(
            StreamConfig.TASK_MANAGERS.name(),
            setup.taskManagers(),
            setup.taskManagers().size(),
            context -> new TaskManagerNode(context, setup))
        .role(
            StreamConfig.JOB_MANAGERS.name(),
            List.of(setup.jobManager()),
            1,
            context -> new JobManagerNode(context, setup))
        .leaders(setup.cluster().layout().plan().brokers())
        .invariants(() -> StreamInvariants.all(setup))
        .invariants(() -> JobRuntimeInvariants.all(setup.config()))
        .mustSee("window-emitted", SinkFact.ResultWritten.class)
        .maySee("checkpoint-completed", CheckpointCompleted.class)
        .goal(() ->
            new FactCoverageGoal<>(
                "stream/checkpoint-expired",
                false,
                CheckpointAborted.class,
                CheckpointAborted::expired))
        .goal(() ->
            new FactCoverageGoal<>(
                "stream/restored", false, JobStarted.class, started -> started.checkpoint() > 0))
        .maySee("in-flight-restored", RecordRestored.class)
        .maySee("back-pressured", BackPressured.class)
        .maySee("commit-refused", SinkFact.CommitRefused.class)
        .goal(() ->
            new FactCoverageGoal<>(
                "stream/failed-permanently", false, JobFailed.class, JobFailed::terminal))
        .maySee("late-record", LateRecord.class)
        .maySee("partition-idle", PartitionIdle.class);
    setup.cluster().addTo(spec, KafkaFrame::new, message -> ((KafkaFrame) message).content());
  }

  @Override
  public DeploymentSpec<StreamMessage> spec() {
    return spec;
  }

  @Override
  public Duration nominalServiceTime(NodeId server) {
    return setup.cluster().nominalServiceTime(server);
  }

  @Override
  public void format(NodeId server, Disk disk) {
    if (server.equals(setup.jobManager())) {
      JobManagerNode.format(disk);
    } else {
      setup.cluster().format(server, disk);
    }
  }

  @Override
  public List<Diagnostic> diagnose(RunSettings run, Predicate<String> isDefault) {
    return Stream.concat(
            new FlinkDefaultWarnings(setup.config(), run).differences(isDefault).stream(),
            setup.cluster().diagnose(run, isDefault).stream())
        .toList();
  }

  @Override
  public List<DiagnosticCollector> diagnosticCollectors(long warmUpNanos, long durationNanos) {
    return List.of(new FlinkDifferenceCollector(setup, durationNanos));
  }

  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    return List.of(new StreamJobMetricCollector(setup, warmUpNanos, durationNanos));
  }

  @Override
  public StreamDeployment forRun(RunSettings run) {
    return new StreamDeployment(setup.forRun(run));
  }

  @Override
  public boolean needsTcp() {
    return true;
  }

  @Override
  public boolean detectsFailures() {
    return true;
  }

  @Override
  public List<ReplicaSet> replicaSets() {
    return setup.cluster().replicaSets();
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    List<ConfigProblem> misfits = new ArrayList<>(setup.cluster().misfits(run));
    int partitions = setup.cluster().inputPartitions();
    if (setup.parallelism() > partitions && setup.config().idleness().isEmpty()) {
      misfits.add(
          new ConfigProblem(
              "flink.parallelism.default",
              "it exceeds the number of input partitions ("
                  + partitions
                  + "), so a source subtask emits no watermark and no window fires; add partitions or set idleness",
              false));
    }
    keyGroupsMisfit().ifPresent(misfits::add);
    if (setup.flink().checkpointInterval().isPresent()) {
      checkpointTimeoutMisfit().ifPresent(misfits::add);
    }
    Duration transactionTimeout = setup.config().connector().producer().transactionTimeout();
    if (setup.config().connector().isTransactional()
        && setup
                .flink()
                .checkpointPeriod()
                .plus(setup.config().uploadTime())
                .compareTo(transactionTimeout)
            >= 0) {
      misfits.add(
          new ConfigProblem(
              "producer.transaction.timeout.ms",
              "a transaction stays open until the next checkpoint is complete, so Kafka can abort it after "
                  + Durations.format(transactionTimeout)
                  + " without any fault; raise the timeout",
              false));
    }
    return misfits;
  }

  private Optional<ConfigProblem> keyGroupsMisfit() {
    String setting = "flink.pipeline.max-parallelism";
    int groups = setup.flink().keyGroups();
    return groups >= setup.parallelism() && groups <= MAX_KEY_GROUPS
        ? Optional.empty()
        : Optional.of(
            new ConfigProblem(
                setting,
                "expected parallelism.default ("
                    + setup.parallelism()
                    + ") to "
                    + MAX_KEY_GROUPS
                    + ", got "
                    + groups,
                true));
  }

  private Optional<ConfigProblem> checkpointTimeoutMisfit() {
    StreamConfig config = setup.config();
    Duration available = setup.flink().checkpointTimeout().minus(config.uploadTime());
    if (!available.isPositive()) {
      return Optional.of(
          new ConfigProblem(
              "uploadTime",
              "it is not below execution.checkpointing.timeout, so every checkpoint expires",
              false));
    }
    long records = setup.flink().maxRecordsBeforeBarrier(config.connector().recordBytes());
    if (config.processingTime().multipliedBy(records).compareTo(available) < 0) {
      return Optional.empty();
    }
    return Optional.of(
        new ConfigProblem(
            "processingTime",
            "under back pressure a barrier waits behind up to "
                + records
                + " records, so checkpoints can expire and the job may never catch up",
            false));
  }

  /** The probes need only Kafka. The job must have caught up when the run is quiescent. */
  @Override
  public Recovery recovery() {
    Recovery kafka = setup.cluster().recovery();
    return new Recovery(
            kafka.latency(), kafka.bound(), kafka.core() + setup.taskManagers().size() + 1)
        .withCatchUp(kafka.catchUp().plus(timePerRecord().multipliedBy(RECOVERY_ROUNDS)))
        .restingWithin(kafka.rest().plus(failureToOutput().multipliedBy(RECOVERY_ROUNDS)));
  }

  /**
   * Returns the time to process a record of a backlog, and to write a result for each of its
   * windows.
   */
  private Duration timePerRecord() {
    StreamConfig config = setup.config();
    long windows = config.window().windowsPerRecord();
    return config.processingTime().plus(setup.cluster().timePerResult().multipliedBy(windows));
  }

  /** Returns the longest time from a failure to committed output, without a backlog. */
  private Duration failureToOutput() {
    StreamConfig config = setup.config();
    FlinkConfig flink = setup.flink();
    ConsumerConfig consumer = config.connector().consumer();
    return Stream.of(
            flink.heartbeatTimeout(),
            flink.fixedDelay(),
            flink.restartStrategy() == RestartStrategy.EXPONENTIAL_DELAY
                ? flink.maxBackoff()
                : Duration.ZERO,
            JobManagerNode.RETRY_INTERVAL,
            AttemptConnections.MAX_TIMEOUT,
            config.restoreTime(),
            consumer.requestTimeout(),
            consumer.socketConnectionSetupTimeout(),
            consumer.retryBackoffMax(),
            consumer.reconnectBackoffMax(),
            consumer.fetchMaxWait(),
            config.idleness().orElse(Duration.ZERO),
            flink.watermarkInterval(),
            flink.bufferTimeout(),
            flink.checkpointPeriod(),
            config.uploadTime())
        .reduce(Duration.ZERO, Duration::plus);
  }
}
