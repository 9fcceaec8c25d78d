package dev.faultline.protocols.kafka.metrics;

import static dev.faultline.protocols.kafka.config.KafkaCorrection.STATED_OFFSET_RESET_APPLIES;

import dev.faultline.figures.Caveats;
import dev.faultline.protocols.kafka.KafkaFact.Assigned;
import dev.faultline.protocols.kafka.KafkaFact.BecameLeader;
import dev.faultline.protocols.kafka.KafkaFact.BrokerSessionExpired;
import dev.faultline.protocols.kafka.KafkaFact.CommitSyncFailed;
import dev.faultline.protocols.kafka.KafkaFact.InstanceIdRefused;
import dev.faultline.protocols.kafka.KafkaFact.MemberSessionExpired;
import dev.faultline.protocols.kafka.KafkaFact.OffsetZeroAssumed;
import dev.faultline.protocols.kafka.KafkaFact.PollIntervalExceeded;
import dev.faultline.protocols.kafka.KafkaFact.Resumed;
import dev.faultline.protocols.kafka.config.ConsumerConfig;
import dev.faultline.protocols.kafka.config.OffsetReset;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Names the differences from Kafka's consumer groups that may have made this run's result too
 * optimistic.
 */
final class ConsumerCaveatCollector {
  /** A time without writes after which a reader expects a lag of 0. */
  private static final long IDLE_NANOS = Duration.ofSeconds(10).toNanos();

  /** In the order in which they are shown. */
  enum Kind {
    OFFSETS,
    OFFSETS_EXPIRY,
    COORDINATOR,
    BLOCKED_POLL,
    MEMBER_ORDER,
    FAILED_COMMIT,
    SPRING_OUTPUT,
    STATIC_MEMBER,
    APPLICATION_TIME,
    SYNC_GROUP,
    MARKER_LAG
  }

  private final Caveats<Kind> caveats = new Caveats<>();
  private final ClusterLayout layout;
  private final List<PartitionMetricCollector> partitions;
  private final Map<String, GroupHistory> groups = new LinkedHashMap<>();

  private boolean hasBrokerFailed;

  ConsumerCaveatCollector(ClusterLayout layout, List<PartitionMetricCollector> partitions) {
    this.partitions = partitions;
    this.layout = layout;
    layout
        .plan()
        .groups()
        .forEach(group ->
            groups.put(
                group.name(), new GroupHistory(group, layout.plan().config().broker(), caveats)));
  }

  void on(Fact fact, NodeId node, long time) {
    switch (fact) {
      case BrokerSessionExpired expired -> hasBrokerFailed = true;
      case BecameLeader leader -> elected(leader, node, time);
      case OffsetZeroAssumed assumed -> offsetZeroAssumed(assumed);
      case CommitSyncFailed failed -> commitFailed(node);
      case InstanceIdRefused refused ->
          caveats.add(
              Kind.STATIC_MEMBER,
              "a restarted static member waits for its old session to expire; in Kafka it fails with UnreleasedInstanceId");
      case Assigned assigned -> group(assigned.group()).assigned(node, assigned.partitions(), time);
      case Resumed resumed -> group(resumed.group()).resumed(node, time);
      case MemberSessionExpired expired -> group(expired.group()).expired(expired.suspect());
      case PollIntervalExceeded exceeded -> group(exceeded.group()).evicted();
      case Crashed crashed -> groups.values().forEach(group -> group.stopped(node, time));
      default -> {}
    }
  }

  private void commitFailed(NodeId member) {
    boolean isWithinPoll =
        layout.plan().groups().stream()
            .anyMatch(group -> group.commitsEachRecord() && group.members().contains(member));
    caveats.add(
        Kind.FAILED_COMMIT,
        isWithinPoll
            ? "the listener went on after a failed commit; Spring's error handler can give up the rest of the poll, and then fewer records are processed again"
            : "the application went on after a failed commit; Kafka's commitSync throws");
  }

  private void elected(BecameLeader leader, NodeId broker, long time) {
    for (GroupHistory group : groups.values()) {
      if (layout.offsetsPartition(group.plan).equals(leader.partition())) {
        group.coordinatorElected(broker, leader.epoch(), time);
      }
    }
  }

  private void offsetZeroAssumed(OffsetZeroAssumed assumed) {
    ConsumerConfig consumer = group(assumed.group()).plan.consumer();
    if (consumer.autoOffsetReset() == OffsetReset.EARLIEST) {
      return;
    }
    boolean isCurrent = STATED_OFFSET_RESET_APPLIES.appliesIn(layout.environment().semantics());
    String semantics = isCurrent ? "" : ", with semantics: 7";
    if (!assumed.existedBefore()) {
      caveats.add(
          Kind.OFFSETS,
          "group "
              + assumed.group()
              + " began "
              + assumed.partition()
              + " at offset 0, as if it had committed that; to see what Kafka's default skips, state auto.offset.reset=latest"
              + semantics);
    } else if (consumer.statedOffsetReset().isPresent()) {
      caveats.add(
          Kind.OFFSETS,
          "group "
              + assumed.group()
              + " began at offset 0, like one that existed before; to see what auto.offset.reset=latest skips in a new group, kill its consumers at 0s for 5s or more"
              + semantics);
    }
  }

  private GroupHistory group(String name) {
    return Objects.requireNonNull(groups.get(name));
  }

  /** Returns the caveats, given the end of the load. */
  List<String> caveats(long end) {
    if (hasBrokerFailed && groups.values().stream().anyMatch(GroupHistory::hasKeptCoordinator)) {
      caveats.add(
          Kind.COORDINATOR,
          "the failed broker was not a group's coordinator; in Kafka the group's name decides that, so fail the others too");
    }
    for (GroupHistory group : groups.values()) {
      group.finish(end);
      checkFinalMarkers(group.plan, end);
      checkSpringOutput(group);
    }
    return caveats.sentences();
  }

  private void checkSpringOutput(GroupHistory group) {
    ResolvedConsumerGroup plan = group.plan;
    if (plan.consumer().springAckMode().isEmpty() || plan.output().isEmpty()) {
      return;
    }
    if (plan.exactlyOnce()) {
      caveats.add(
          Kind.SPRING_OUTPUT,
          "group "
              + plan.name()
              + " ran one transaction for each poll; Spring runs one for each record unless the listener takes batches, so its throughput is lower");
    } else if (hasBrokerFailed || group.hasLostMember()) {
      caveats.add(
          Kind.SPRING_OUTPUT,
          "group "
              + plan.name()
              + " committed only what it had written; Spring does not wait for KafkaTemplate's sends, and skips a record after 10 failures, so it can lose output");
    }
  }

  /** Automatic commits are of the consumer's position, which passes markers. */
  private void checkFinalMarkers(ResolvedConsumerGroup plan, long end) {
    long idle =
        layout.partitions(plan.topic().name()).stream()
            .filter(partition ->
                partitions.get(partition.id()).isIdleAfterTransaction(end - IDLE_NANOS, end))
            .count();
    if (idle > 0 && !plan.consumer().enableAutoCommit()) {
      caveats.add(
          Kind.MARKER_LAG,
          "the lag of group "
              + plan.name()
              + " omits transaction markers; in Kafka it stays at 1 on each idle partition ("
              + idle
              + " here) if the application commits its last record's offset + 1, as Spring does");
    }
  }
}
