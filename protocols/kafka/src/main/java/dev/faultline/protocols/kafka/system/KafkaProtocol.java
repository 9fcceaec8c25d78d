package dev.faultline.protocols.kafka.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.DiagnosticTypes;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaSafetyRules;
import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.protocols.kafka.config.KafkaConfigWarnings;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.protocols.kafka.flawed.FlawTrackingKafkaRules;
import dev.faultline.protocols.kafka.flawed.KafkaFlaws;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kafka.metrics.KafkaDiagnostics;
import dev.faultline.protocols.kafka.producer.RecordsWorkloadService;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The protocol {@code kafka}. */
@BuiltInProtocol(KafkaProtocol.NAME)
public final class KafkaProtocol extends DeclaredProtocol<KafkaConfig>
    implements ModelScope.Provider {
  static final String NAME = "kafka";

  public KafkaProtocol() {
    super(
        KafkaFlaws.addTo(
            ProtocolSpec.named(
                    NAME,
                    "A model of Apache Kafka 4: replicated partitions, idempotent and transactional producers, and consumer groups (after its KIPs).")
                .services(RecordsWorkloadService.NAME)
                .tiers(
                    ResolvedClusterConfig.BROKERS,
                    ResolvedClusterConfig.CONTROLLERS,
                    ResolvedClusterConfig.CONSUMERS)));
  }

  @Override
  public ModelScope scope() {
    return new ModelScope(
        "Kafka 4.3 and its Java clients",
        List.of(
            "replication and elections",
            "timeouts, retries and batching",
            "idempotence and transactions",
            "consumer groups and rebalances",
            "retention and reassignments"),
        List.of(
            "other clients",
            "broker throughput",
            "start-up and log recovery time",
            "data from before the run",
            "other versions",
            "records without keys",
            "TCP windows",
            "changes of settings during a run",
            "compaction",
            "compression",
            "quotas",
            "security",
            "tiered storage",
            "share groups",
            "Kafka Streams"));
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return DiagnosticTypes.declaredIn(KafkaDiagnostics.class);
  }

  @Override
  public KafkaConfig defaults() {
    return KafkaConfig.DEFAULT;
  }

  @Override
  public boolean multiplexes() {
    return true;
  }

  @Override
  public boolean pollsContinuously() {
    return true;
  }

  @Override
  public List<InactiveSetting> inactiveSettings(KafkaConfig config, RunSettings run) {
    return Stream.of(
            KafkaConfigWarnings.inactiveSettings(config, run).stream(),
            InactiveSetting.unless(
                config.broker().hasEligibleLeaderReplicas(),
                "eligible.leader.replicas.version: 1",
                "A07"),
            InactiveSetting.unless(
                config.usesTransactions(),
                "producer.transactional.id or a group with exactlyOnce",
                "A09"),
            InactiveSetting.unless(
                !ResolvedClusterConfig.CONSUMERS.among(run.nodes()).isEmpty(),
                "at least one consumer in system.nodes",
                "A10"))
        .flatMap(Function.identity())
        .toList();
  }

  @Override
  public void checkUpgrade(KafkaConfig config, KafkaConfig upgraded) {
    if (!config.equals(upgraded)) {
      throw new IllegalArgumentException(
          "an upgrade of kafka cannot change any setting, because the checked guarantees depend on them");
    }
  }

  @Override
  public Deployment<?> deploy(KafkaConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return deploy(config, nodes, rules(flaw, KafkaSafetyRules::new));
  }

  @Override
  public Optional<Deployment<?>> deployComparing(
      KafkaConfig config, List<NodeId> nodes, Consumer<String> differs) {
    return Optional.of(
        deploy(
            config, nodes, new FlawTrackingKafkaRules(variants(KafkaSafetyRules.class, differs))));
  }

  private static Deployment<?> deploy(
      KafkaConfig config, List<NodeId> nodes, KafkaSafetyRules rules) {
    return new KafkaDeployment(
        new KafkaClusterSetup(new ClusterLayout(ResolvedClusterConfig.of(config, nodes)), rules));
  }
}
