package dev.faultline.protocols.kafka.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.protocols.kafka.KafkaFact.AppendsSlowed;
import dev.faultline.protocols.kafka.KafkaFact.BecameLeader;
import dev.faultline.protocols.kafka.KafkaFact.BrokerRegistered;
import dev.faultline.protocols.kafka.KafkaFact.FlushesSlowed;
import dev.faultline.protocols.kafka.KafkaFact.LogRecovered;
import dev.faultline.protocols.kafka.KafkaFact.ReplicasAssigned;
import dev.faultline.protocols.kafka.KafkaFact.ShutDownCleanly;
import dev.faultline.protocols.kafka.config.KafkaConfig;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Names the differences from Kafka's servers that may have made this run's result too optimistic.
 */
final class BrokerDifferenceDetector {
  /** Kafka's {@code initial.broker.registration.timeout.ms}. */
  private static final long REGISTRATION_TIMEOUT_NANOS = 60_000_000_000L;

  /** A load per broker at which the limits of real disks and networks begin to matter. */
  private static final double NOTABLE_BYTES_PER_SECOND = 30e6;

  /** So many syncs take longer than the slowest of the default times for a change of leaders. */
  private static final int NOTABLE_LEADERSHIPS = 100;

  /** A broker that gets so much within a run has gigabytes to recover after some hours. */
  private static final long NOTABLE_LOG_BYTES = 10_000_000;

  private record Election(NodeId broker, long time) {}

  private final Consumer<Diagnostic> report;
  private final ClusterLayout layout;
  private final RunConditions conditions;
  private final Set<NodeId> shutDownCleanly = new HashSet<>();
  private final Set<NodeId> stoppedUncleanly = new HashSet<>();
  private final Map<NodeId, Long> restartedAt = new HashMap<>();

  private final List<PartitionMetricCollector> partitions;

  /** The servers that have stopped, and have not registered as brokers since. */
  private final Set<NodeId> down = new HashSet<>();

  private final Set<NodeId> recoveredUncleanly = new HashSet<>();
  private final Map<NodeId, Long> recoveredRecords = new HashMap<>();
  private @Nullable Election lastElection;
  private int simultaneousElections;

  BrokerDifferenceDetector(
      ClusterLayout layout,
      List<PartitionMetricCollector> partitions,
      RunConditions conditions,
      Consumer<Diagnostic> report) {
    this.report = report;
    this.conditions = conditions;
    this.partitions = partitions;
    this.layout = layout;
  }

  void on(Fact fact, NodeId node, long time) {
    switch (fact) {
      case ShutDownCleanly clean -> shutDownCleanly.add(node);
      case Crashed crashed -> stopped(node);
      case LogRecovered recovery -> recovered(node, recovery, time);
      case BrokerRegistered registered -> registered(node, time);
      case BecameLeader leader when leader.epoch() > 0 -> elected(node, time);
      case ReplicasAssigned assigned -> assigned(assigned);
      case AppendsSlowed(long nanos) ->
          report.accept(
              KafkaDiagnostics.SLOW_DISK
                  .of(
                      "an append to the slow disk of "
                          + node
                          + " was assumed to take "
                          + NumberFormats.scaledDuration(nanos)
                          + ", the factor times appendTime, without waiting for other appends; reads stayed fast, but a slow leader in Kafka can drop healthy followers from the ISR")
                  .withSubject("append"));
      case FlushesSlowed() ->
          report.accept(
              KafkaDiagnostics.SLOW_DISK
                  .of(
                      "a flush on the slow disk of "
                          + node
                          + " took one sync; Kafka syncs the segment and two indexes in turn, for each partition")
                  .withSubject("flush"));
      default -> {}
    }
  }

  /** A broker applies all changes of an image in one handler. */
  private void elected(NodeId broker, long time) {
    Election election = new Election(broker, time);
    simultaneousElections = election.equals(lastElection) ? simultaneousElections + 1 : 1;
    lastElection = election;
    if (simultaneousElections == NOTABLE_LEADERSHIPS
        && layout.plan().config().leaderChange().equals(KafkaConfig.DEFAULT.leaderChange())) {
      report.accept(
          KafkaDiagnostics.LEADER_CHANGE
              .of(
                  broker
                      + " took over "
                      + NOTABLE_LEADERSHIPS
                      + " or more partitions as fast as one; Kafka syncs a file for each")
              .withRemedy("raise leaderChange"));
    }
  }

  private void stopped(NodeId node) {
    down.add(node);
    recoveredRecords.remove(node);
    if (layout.brokers().contains(node)
        && recoveredUncleanly.stream().anyMatch(other -> !other.equals(node))) {
      addRecovery();
    }
    if (shutDownCleanly.remove(node)) {
      stoppedUncleanly.remove(node);
    } else {
      stoppedUncleanly.add(node);
    }
  }

  private void recovered(NodeId broker, LogRecovered recovery, long time) {
    restartedAt.put(broker, time);
    if (recovery.blankDisk()) {
      report.accept(
          KafkaDiagnostics.COPY_TIME.of(
              broker
                  + " had to copy only the records of this run; a Kafka broker takes much longer"));
    } else if (stoppedUncleanly.contains(broker) && recovery.end().offset() > 0) {
      recoveredUncleanly.add(broker);
      long records = recoveredRecords.merge(broker, recovery.end().offset(), Long::sum);
      if (conditions.onlyStopsGracefully()) {
        report.accept(
            KafkaDiagnostics.LOG_RECOVERY.of(
                broker
                    + " did not complete a controlled shutdown, yet recovered its logs in no time; Kafka can need minutes"));
      } else if (lacksReplicas(recovery.partition())
          || records * layout.plan().config().recordBytes() >= NOTABLE_LOG_BYTES) {
        addRecovery();
      }
      if (conditions.mayLosePower() && layout.plan().controllers().contains(broker)) {
        report.accept(
            KafkaDiagnostics.SHARED_FLUSH.of(
                "each metadata write also flushed the logs of its node, so a power loss can lose more in Kafka"));
      }
    }
  }

  private boolean lacksReplicas(TopicPartition partition) {
    return partitions.get(partition.id()).inSync().stream()
            .filter(each -> !down.contains(each))
            .count()
        < layout.topic(partition).minInSync();
  }

  /**
   * The time matters if a partition waits for the broker, its logs are large, or another one stops
   * later.
   */
  private void addRecovery() {
    report.accept(
        KafkaDiagnostics.LOG_RECOVERY.of(
            "brokers recovered their logs in no time; after an unclean shutdown Kafka can need minutes"));
  }

  private void registered(NodeId broker, long time) {
    down.remove(broker);
    if (time - restartedAt.getOrDefault(broker, time) > REGISTRATION_TIMEOUT_NANOS) {
      report.accept(
          KafkaDiagnostics.REGISTRATION_TIMEOUT.of(
              broker
                  + " waited over 60 s to register; Kafka exits then, and needs another restart"));
    }
  }

  private void assigned(ReplicasAssigned assigned) {
    if (assigned.replicas().size() > layout.topic(assigned.partition()).replicationFactor()) {
      report.accept(
          KafkaDiagnostics.COPY_TIME.of(
              "the reassignment copied only the records of this run, without a throttle; one in Kafka takes much longer"));
    } else if (layout.replicas(assigned.partition()).isEmpty()) {
      report.accept(
          KafkaDiagnostics.KEY_ORDER.of(
              "added partitions take over keys, whose order across partitions is not checked"));
    }
  }

  /** Ends the run, given the bytes that all replicas appended in each second. */
  void finish(double bytesPerSecond) {
    if (bytesPerSecond / layout.plan().brokers().size() > NOTABLE_BYTES_PER_SECOND) {
      report.accept(
          KafkaDiagnostics.BROKER_THROUGHPUT
              .of("brokers took a load at which the disks and networks of Kafka's can fall behind")
              .withRemedy("limit them with network.nodeBandwidth and system.serviceTime"));
    }
  }
}
