package dev.faultline.protocols.stream.system;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.protocols.kafka.config.OffsetReset;
import dev.faultline.protocols.kafka.config.ProducerConfig;
import dev.faultline.protocols.stream.config.FlinkConfig;
import dev.faultline.protocols.stream.config.RestartStrategy;
import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.protocols.stream.connector.ConnectorConfig;
import dev.faultline.protocols.stream.metrics.StreamDiagnostics;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.PlannedFault;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.precheck.FaultTargetMatcher;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds where the result of a run depends on a default that is not Flink's. */
record FlinkDefaultWarnings(StreamConfig config, RunSettings run) {
  /** {@code KafkaSinkBuilder.DEFAULT_KAFKA_TRANSACTION_TIMEOUT}. */
  private static final Duration SINK_TRANSACTION_TIMEOUT = Duration.ofHours(1);

  /** The default of {@code high-availability.kubernetes.leader-election.lease-duration}. */
  private static final Duration LEADER_LEASE = Duration.ofSeconds(15);

  private static final Duration SLOT_REQUEST_TIMEOUT = Duration.ofMinutes(5);

  List<ConfigProblem> unsuitableDefaults() {
    return Stream.of(
            transactionTimeout(),
            deliveryGuarantee(),
            offsetReset(),
            processingTime(),
            restoreTime())
        .flatMap(Function.identity())
        .toList();
  }

  /** Returns those about options that are not simulated. The subject of each is its option. */
  List<Diagnostic> differences(Predicate<String> isDefault) {
    return Stream.of(highAvailability(), leaderLease(), resourceId(), slotRequestTimeout())
        .flatMap(Function.identity())
        .filter(difference -> isDefault.test(difference.subject()))
        .toList();
  }

  private static Stream<Diagnostic> differenceIf(
      boolean holds, DiagnosticType type, String option, String text) {
    return holds ? Stream.of(type.of(text).withSubject(option)) : Stream.empty();
  }

  private Stream<ConfigProblem> transactionTimeout() {
    ConnectorConfig connector = config.connector();
    Duration timeout = connector.producer().transactionTimeout();
    Duration limit = connector.broker().transactionMaxTimeout();
    return ConfigProblem.warningIf(
        connector.isTransactional() && timeout.equals(ProducerConfig.DEFAULT.transactionTimeout()),
        "producer.transaction.timeout.ms",
        "the run has Kafka's default of "
            + Durations.format(timeout)
            + ", but KafkaSink's is 1h"
            + (limit.compareTo(SINK_TRANSACTION_TIMEOUT) < 0
                ? ", with which a real job does not start: the broker's transaction.max.timeout.ms is "
                    + Durations.format(limit)
                : "")
            + "; state the value that your job sets");
  }

  private Stream<ConfigProblem> deliveryGuarantee() {
    return ConfigProblem.warningIf(
        config.connector().guarantee() == ConnectorConfig.DEFAULT.guarantee()
            && hasCheckpoints()
            && PlannedFaults.of(run).effects().anyMatch(effect -> !(effect instanceof Effect.Slow)),
        "sink.delivery-guarantee",
        "the run has at-least-once, as Flink SQL does, but KafkaSink's default is none, which can lose results at a restart; state yours");
  }

  private Stream<ConfigProblem> offsetReset() {
    return ConfigProblem.warningIf(
        config.connector().consumer().autoOffsetReset() == OffsetReset.LATEST
            && config.connector().deletesInputWithin(run.duration(), run.nodes()),
        "consumer.auto.offset.reset",
        "after retention has deleted unread records, the run continues at the latest offset, but KafkaSource by default at the earliest");
  }

  /** Names the namespace, which a type other than NONE confirms. */
  private Stream<Diagnostic> highAvailability() {
    return differenceIf(
        downtimes(StreamConfig.JOB_MANAGERS).findAny().isPresent(),
        StreamDiagnostics.HIGH_AVAILABILITY,
        "flink.high-availability.*",
        "a restarted job manager recovers the job, as with the high-availability.type zookeeper or kubernetes; with NONE, Flink's default, the job is lost");
  }

  /** A pause beyond the heartbeat timeout restarts the job in the model too. */
  private Stream<Diagnostic> leaderLease() {
    return differenceIf(
        durations(fault -> fault.stated() instanceof Effect.Pause, StreamConfig.JOB_MANAGERS)
            .anyMatch(pause ->
                pause.compareTo(LEADER_LEASE) >= 0
                    && pause.compareTo(config.flink().heartbeatTimeout()) < 0),
        StreamDiagnostics.LEADER_LEASE,
        "flink.high-availability.kubernetes.*",
        "a paused job manager stays the leader; on Kubernetes, Flink's loses its lease within 15s and restarts the job");
  }

  private Stream<ConfigProblem> processingTime() {
    Predicate<PlannedFault> onlyMultiplies =
        fault -> fault.stated() instanceof Effect.Slow slow && slow.by().isZero();
    return ConfigProblem.warningIf(
        config.processingTime().isZero()
            && durations(onlyMultiplies, StreamConfig.TASK_MANAGERS).findAny().isPresent(),
        "processingTime",
        "it is 0, so a slow task manager processes records as fast as before; state the time that yours need");
  }

  private Stream<Diagnostic> resourceId() {
    return differenceIf(
        downtimes(StreamConfig.TASK_MANAGERS).anyMatch(down -> down.compareTo(detection()) < 0),
        StreamDiagnostics.TASK_MANAGER_ID,
        "flink.taskmanager.resource-id",
        "a restarted task manager replaces its predecessor at once. That is right if yours has a fixed taskmanager.resource-id; otherwise Flink first waits for heartbeats to fail, up to "
            + Durations.format(detection())
            + ", so downtime can be longer");
  }

  /** Returns the longest time until heartbeats show that a task manager's process is gone. */
  private Duration detection() {
    FlinkConfig flink = config.flink();
    Duration refusals = flink.heartbeatInterval().multipliedBy(flink.rpcFailureThreshold());
    return refusals.isPositive() && refusals.compareTo(flink.heartbeatTimeout()) < 0
        ? refusals
        : flink.heartbeatTimeout();
  }

  /** Names the namespace, because a stated timeout makes the run no more accurate. */
  private Stream<Diagnostic> slotRequestTimeout() {
    FlinkConfig flink = config.flink();
    boolean limitsRestarts =
        flink.restartStrategy() == RestartStrategy.FIXED_DELAY
            || flink.attemptsBeforeReset() < FlinkConfig.DEFAULT.attemptsBeforeReset();
    return differenceIf(
        limitsRestarts
            && downtimes(StreamConfig.TASK_MANAGERS)
                .anyMatch(down -> down.compareTo(SLOT_REQUEST_TIMEOUT) > 0),
        StreamDiagnostics.SLOT_TIMEOUT,
        "flink.slot.*",
        "the run waits for slots without a limit; Flink uses up a restart after each slot.request.timeout, by default every 5m, so the job can fail permanently");
  }

  private Stream<ConfigProblem> restoreTime() {
    return ConfigProblem.warningIf(
        hasCheckpoints()
            && config.restoreTime().isZero()
            && Stream.concat(
                    downtimes(StreamConfig.TASK_MANAGERS), downtimes(StreamConfig.JOB_MANAGERS))
                .findAny()
                .isPresent(),
        "restoreTime",
        "tasks start and load their state in no time, so downtime and lag are lower bounds; state the time that yours need");
  }

  private boolean hasCheckpoints() {
    return config.flink().checkpointInterval().isPresent();
  }

  /** Returns for how long each fault that can stop a server of a tier does so. */
  private Stream<Duration> downtimes(Tier tier) {
    return durations(fault -> fault.effect().keepsDown(), tier);
  }

  private Stream<Duration> durations(Predicate<PlannedFault> kind, Tier tier) {
    return PlannedFaults.of(run).stream()
        .filter(kind)
        .filter(fault -> fault.target().filter(target -> includes(target, tier)).isPresent())
        .map(fault -> fault.duration().map(DurationRange::min).orElse(run.duration()));
  }

  /** Leaders and followers are brokers. */
  private boolean includes(Target target, Tier tier) {
    return !(target instanceof Target.Leader || target instanceof Target.Follower)
        && FaultTargetMatcher.of(run, tier).mayBeHitBy(target);
  }
}
