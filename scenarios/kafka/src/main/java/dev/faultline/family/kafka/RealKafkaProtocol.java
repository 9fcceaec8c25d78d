package dev.faultline.family.kafka;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.family.kafka.guest.ProducerApplication;
import dev.faultline.figures.MetricCollector;
import dev.faultline.history.Outcome;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.program.system.OperationLabeler;
import dev.faultline.program.system.ProgramProtocol;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.protocols.kafka.producer.Partitioner;
import dev.faultline.protocols.kafka.producer.RecordsWorkloadService;
import dev.faultline.protocols.kafka.system.KafkaDeployment;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.ForwardingDeployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Takes the place of the protocol {@code kafka}, with real brokers and clients as programs. */
final class RealKafkaProtocol implements Protocol<ProgramConfig> {
  private final Protocol<?> model;
  private final KafkaDeployment modelDeployment;
  private final ProgramProtocol programs;

  RealKafkaProtocol(Protocol<?> model, KafkaDeployment modelDeployment) {
    this.model = model;
    this.modelDeployment = modelDeployment;
    ClusterLayout layout = modelDeployment.setup().layout();
    this.programs =
        new ProgramProtocol().withoutClassPath().withAsyncClients(() -> new SendLabeler(layout));
  }

  @Override
  public String name() {
    return model.name();
  }

  @Override
  public String about() {
    return "Apache Kafka itself, set up like its model.";
  }

  @Override
  public ProgramConfig defaults() {
    return programs.defaults();
  }

  @Override
  public List<String> services() {
    return model.services();
  }

  @Override
  public List<Tier> tiers() {
    return model.tiers();
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    // The scenario may name the ids of the model.
    return Stream.concat(programs.diagnosticTypes().stream(), model.diagnosticTypes().stream())
        .toList();
  }

  @Override
  public boolean multiplexes() {
    return true;
  }

  @Override
  public Deployment<?> deploy(ProgramConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return new MeasuredDeployment<>(programs.deploy(config, nodes, flaw), modelDeployment);
  }

  /** The worker simulates the run without it, so it must change as little as possible. */
  private record MeasuredDeployment<M>(Deployment<M> delegate, KafkaDeployment model)
      implements ForwardingDeployment<M>, MetricCollector.Provider {
    /** Roles of programs cannot overlap, as brokers and controllers do on combined nodes. */
    @Override
    public SequencedMap<String, List<NodeId>> groups() {
      return model.setup().plan().isCombined() ? model.groups() : delegate.groups();
    }

    @Override
    public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
      return List.of(new RecordEventCollector(model.setup().plan(), warmUpNanos, durationNanos));
    }
  }

  /** Names the partition of each send, which it derives as the application does. */
  private static final class SendLabeler implements OperationLabeler {
    private final ClusterLayout layout;
    private int records;

    SendLabeler(ClusterLayout layout) {
      this.layout = layout;
    }

    @Override
    public void invoked(Object operation, OperationLabels labels) {
      List<ResolvedTopicConfig> topics = layout.plan().inputs();
      List<TopicPartition> partitions =
          layout.partitions(topics.get(records++ % topics.size()).name());
      String key = ((RecordsWorkloadService.Send) operation).key();
      layout
          .subjects(partitions.get(Partitioner.partition(key, partitions.size())))
          .forEach(labels::subject);
    }

    @Override
    public void completed(Outcome<?> outcome, OperationLabels labels) {
      if (outcome.equals(new Outcome.Failed<>(ProducerApplication.ABORTED_ON_PURPOSE))) {
        labels.refuse();
      }
    }
  }
}
