package dev.faultline.protocols.stream.connector;

import dev.faultline.clock.NodeClock;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.disk.Disk;
import dev.faultline.node.Context;
import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.KafkaSafetyRules;
import dev.faultline.protocols.kafka.config.ProducerConfig;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.protocols.kafka.log.LogRecord;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.producer.ProducerNode;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import dev.faultline.protocols.kafka.system.KafkaDeployment;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.random.Sampler;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.ReplicaSet;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** The brokers and controllers of a job, and the clients that write its input. */
public final class EmbeddedKafkaCluster {
  private final ConnectorConfig config;
  private final ProducerConfig sinkProducer;
  private final KafkaClusterSetup setup;
  private final KafkaDeployment deployment;

  /** Throws {@link IllegalArgumentException} if the brokers cannot hold the topics. */
  public EmbeddedKafkaCluster(ConnectorConfig config, List<NodeId> nodes) {
    this.config = config;
    this.sinkProducer = config.sinkProducer();
    // The sink decides whether there is a transaction log; the clients write only the input topic.
    ResolvedClusterConfig forSink = ResolvedClusterConfig.of(config.kafka(sinkProducer), nodes);
    ResolvedClusterConfig plan =
        new ResolvedClusterConfig(
            config.kafka(config.producer()),
            forSink.brokers(),
            forSink.controllers(),
            List.of(),
            forSink.topics(),
            forSink.inputs().stream()
                .filter(topic -> topic.name().equals(ConnectorConfig.INPUT))
                .toList(),
            List.of());
    this.setup = new KafkaClusterSetup(new ClusterLayout(plan), new KafkaSafetyRules());
    this.deployment = new KafkaDeployment(setup);
  }

  private EmbeddedKafkaCluster(EmbeddedKafkaCluster generic, KafkaDeployment deployment) {
    this.config = generic.config;
    this.sinkProducer = generic.sinkProducer;
    this.setup = deployment.setup();
    this.deployment = deployment;
  }

  /** Returns the cluster with its replicas placed for the zones of a run. */
  public EmbeddedKafkaCluster forRun(RunSettings run) {
    return new EmbeddedKafkaCluster(this, deployment.forRun(run));
  }

  /** Adds the roles of the brokers and controllers, and the client. */
  public <M> void addTo(
      DeploymentSpec<M> spec, Function<KafkaMessage, M> wrap, Function<M, KafkaMessage> unwrap) {
    deployment
        .groups()
        .forEach((name, servers) ->
            spec.role(
                name,
                servers,
                deployment.budget(name).stopped(),
                context -> new EmbeddedKafkaNode<>(deployment.node(context.embed(wrap)), unwrap)));
    spec.client(context -> new EmbeddedKafkaNode.Producer<>(producer(context.embed(wrap)), unwrap));
  }

  private ProducerNode producer(Context<KafkaMessage> context) {
    Sampler delay = config.eventDelay().sampler();
    return new ProducerNode(
        context,
        setup,
        (key, identity) -> {
          Instant happened =
              context.clock().instant().minusNanos(delay.sample(context.random().nextLong()));
          return new LogRecord.Payload<>(
              new InputRecord(key, happened.toEpochMilli() - NodeClock.EPOCH.toEpochMilli()));
        });
  }

  public Duration nominalServiceTime(NodeId server) {
    return deployment.nominalServiceTime(server);
  }

  public void format(NodeId server, Disk disk) {
    deployment.format(server, disk);
  }

  /** Returns what Kafka alone needs to recover. */
  public Recovery recovery() {
    return deployment.recovery();
  }

  /** Returns the time for each result of a backlog, if the sink writes one full batch at a time. */
  public Duration timePerResult() {
    return recovery()
        .catchUp()
        .dividedBy(Math.max(1, sinkProducer.batchSize() / config.recordBytes()));
  }

  public List<ConfigProblem> misfits(RunSettings run) {
    return deployment.misfits(run);
  }

  public List<Diagnostic> diagnose(RunSettings run, Predicate<String> isDefault) {
    return deployment.diagnose(run, isDefault);
  }

  public List<ReplicaSet> replicaSets() {
    return deployment.replicaSets();
  }

  public ConnectorConfig config() {
    return config;
  }

  public ClusterLayout layout() {
    return setup.layout();
  }

  /** Returns the partitions of the input topic, whose ids count from 0. */
  public List<TopicPartition> input() {
    return layout().partitions(ConnectorConfig.INPUT);
  }

  public int inputPartitions() {
    return input().size();
  }

  public List<TopicPartition> output() {
    return layout().partitions(ConnectorConfig.OUTPUT);
  }

  KafkaClusterSetup setup() {
    return setup;
  }

  ProducerConfig sinkProducer() {
    return sinkProducer;
  }
}
