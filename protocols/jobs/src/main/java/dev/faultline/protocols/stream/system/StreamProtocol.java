package dev.faultline.protocols.stream.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.DiagnosticTypes;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.protocols.kafka.metrics.KafkaDiagnostics;
import dev.faultline.protocols.kafka.producer.RecordsWorkloadService;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.StreamProcessingRules;
import dev.faultline.protocols.stream.config.CheckpointingMode;
import dev.faultline.protocols.stream.config.FlinkConfig;
import dev.faultline.protocols.stream.config.RestartStrategy;
import dev.faultline.protocols.stream.config.StreamConfig;
import dev.faultline.protocols.stream.flawed.StreamFlaws;
import dev.faultline.protocols.stream.metrics.StreamDiagnostics;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The protocol {@code stream}. */
@BuiltInProtocol(StreamProtocol.NAME)
public final class StreamProtocol extends DeclaredProtocol<StreamConfig>
    implements ModelScope.Provider {
  static final String NAME = "stream";

  public StreamProtocol() {
    super(
        StreamFlaws.addTo(
            ProtocolSpec.named(
                    NAME,
                    "A stream job on Kafka: keyed event-time windows, back pressure, checkpoints and transactional output (after Apache Flink).")
                .services(RecordsWorkloadService.NAME)
                .tiers(
                    StreamConfig.TASK_MANAGERS,
                    StreamConfig.JOB_MANAGERS,
                    ResolvedClusterConfig.BROKERS,
                    ResolvedClusterConfig.CONTROLLERS)));
  }

  @Override
  public ModelScope scope() {
    return new ModelScope(
        "Flink 1.20, with one window job from Kafka to Kafka",
        List.of(
            "checkpoints and restarts",
            "watermarks and event-time windows",
            "back pressure",
            "transactional output"),
        List.of(
            "state size and backends",
            "memory",
            "other job graphs",
            "the cluster manager",
            "a standby job manager",
            "savepoints and rescaling",
            "session windows",
            "allowed lateness",
            "watermark alignment",
            "buffer debloating",
            "failure-rate restarts"));
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return Stream.concat(
            DiagnosticTypes.declaredIn(StreamDiagnostics.class).stream(),
            KafkaDiagnostics.BEFORE_RUN.stream())
        .toList();
  }

  @Override
  public StreamConfig defaults() {
    return StreamConfig.DEFAULT;
  }

  @Override
  public boolean multiplexes() {
    return true;
  }

  @Override
  public List<InactiveSetting> inactiveSettings(StreamConfig config, RunSettings run) {
    FlinkConfig flink = config.flink();
    return Stream.of(
            config.connector().inactiveSettings().stream(),
            InactiveSetting.unless(
                flink.checkpointInterval().isPresent(),
                "execution.checkpointing.interval",
                "flink.execution.checkpointing",
                "uploadTime",
                "restoreTime"),
            InactiveSetting.unless(
                flink.checkpointingMode() == CheckpointingMode.EXACTLY_ONCE,
                "execution.checkpointing.mode: EXACTLY_ONCE",
                "flink.execution.checkpointing.unaligned.enabled"),
            InactiveSetting.unless(
                flink.parallelism() > 1,
                "a parallelism.default above 1",
                "flink.taskmanager.numberOfTaskSlots"),
            InactiveSetting.unless(
                flink.parallelism() > 1 || flink.unalignedEnabled(),
                "a parallelism.default above 1",
                "flink.execution.checkpointing.mode"),
            InactiveSetting.unless(
                flink.restartStrategy() == RestartStrategy.FIXED_DELAY,
                "restart-strategy.type: fixed-delay",
                "flink.restart-strategy.fixed-delay"),
            InactiveSetting.unless(
                flink.restartStrategy() == RestartStrategy.EXPONENTIAL_DELAY,
                "restart-strategy.type: exponential-delay",
                "flink.restart-strategy.exponential-delay"),
            InactiveSetting.unless(
                config.connector().isTransactional(),
                "sink.delivery-guarantee: exactly-once",
                "J05"))
        .flatMap(Function.identity())
        .toList();
  }

  @Override
  public List<ConfigProblem> unsuitableDefaults(StreamConfig config, RunSettings run) {
    return new FlinkDefaultWarnings(config, run).unsuitableDefaults();
  }

  @Override
  public void check(StreamConfig config) {
    if (config.connector().isTransactional() && config.flink().checkpointInterval().isEmpty()) {
      throw new IllegalArgumentException(
          "sink.delivery-guarantee: exactly-once commits only at checkpoints; set execution.checkpointing.interval under flink");
    }
  }

  @Override
  public void checkUpgrade(StreamConfig config, StreamConfig upgraded) {
    if (!config.equals(upgraded)) {
      throw new IllegalArgumentException(
          "an upgrade of stream cannot change any setting: savepoints and rescaling are not simulated");
    }
  }

  @Override
  public Deployment<?> deploy(StreamConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return new StreamDeployment(
        StreamJobSetup.of(config, nodes, rules(flaw, StreamProcessingRules::new)));
  }
}
