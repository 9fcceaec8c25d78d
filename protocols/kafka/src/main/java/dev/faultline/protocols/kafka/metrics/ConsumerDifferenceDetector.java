package dev.faultline.protocols.kafka.metrics;

import dev.faultline.diagnostic.Diagnostic;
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
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Names the differences from Kafka's consumer groups that may have made this run's result too
 * optimistic.
 */
final class ConsumerDifferenceDetector {
  private final Consumer<Diagnostic> report;
  private final ClusterLayout layout;
  private final Map<String, GroupHistory> groups = new LinkedHashMap<>();

  private boolean hasBrokerFailed;

  ConsumerDifferenceDetector(ClusterLayout layout, Consumer<Diagnostic> report) {
    this.report = report;
    this.layout = layout;
    layout
        .plan()
        .groups()
        .forEach(group ->
            groups.put(
                group.name(), new GroupHistory(group, layout.plan().config().broker(), report)));
  }

  void on(Fact fact, NodeId node, long time) {
    switch (fact) {
      case BrokerSessionExpired expired -> hasBrokerFailed = true;
      case BecameLeader leader -> elected(leader, node, time);
      case OffsetZeroAssumed assumed -> offsetZeroAssumed(assumed);
      case CommitSyncFailed failed -> commitFailed(node);
      case InstanceIdRefused refused ->
          report.accept(
              KafkaDiagnostics.STATIC_MEMBER.of(
                  "a restarted static member waits for its old session to expire; in Kafka it fails with UnreleasedInstanceId"));
      case Assigned assigned -> group(assigned.group()).assigned(node, assigned.partitions(), time);
      case Resumed resumed -> group(resumed.group()).resumed(node, time);
      case MemberSessionExpired expired -> group(expired.group()).expired(expired.suspect());
      case PollIntervalExceeded exceeded -> group(exceeded.group()).evicted();
      case Crashed crashed -> groups.values().forEach(group -> group.stopped(node, time));
      default -> {}
    }
  }

  /** Spring's error handler deals with a commit that fails within a poll. */
  private void commitFailed(NodeId member) {
    if (layout.plan().groups().stream()
        .noneMatch(group -> group.commitsEachRecord() && group.members().contains(member))) {
      report.accept(
          KafkaDiagnostics.FAILED_COMMIT.of(
              "the application went on after a failed commit; Kafka's commitSync throws"));
    }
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

    if (!assumed.existedBefore()) {
      report.accept(
          KafkaDiagnostics.INITIAL_OFFSET
              .of(
                  "group "
                      + assumed.group()
                      + " began "
                      + assumed.partition()
                      + " at offset 0, as if it had committed that")
              .withRemedy("to see what Kafka's default skips, state auto.offset.reset=latest"));
    } else if (consumer.statedOffsetReset().isPresent()) {
      report.accept(
          KafkaDiagnostics.INITIAL_OFFSET
              .of("group " + assumed.group() + " began at offset 0, like one that existed before")
              .withRemedy(
                  "to see what Kafka's auto.offset.reset=latest skips in a new group, kill its consumers at 0s for 5s or more"));
    }
  }

  private GroupHistory group(String name) {
    return Objects.requireNonNull(groups.get(name));
  }

  /** Ends the run, given the end of the load. */
  void finish(long end) {
    if (hasBrokerFailed && groups.values().stream().anyMatch(GroupHistory::hasKeptCoordinator)) {
      report.accept(
          KafkaDiagnostics.FAULT_TARGET
              .of(
                  "the failed broker was not a group's coordinator; in Kafka the group's name decides that")
              .withRemedy("fail the others too")
              .withSubject("coordinator"));
    }
    for (GroupHistory group : groups.values()) {
      group.finish(end);
      checkSpringOutput(group);
    }
  }

  private void checkSpringOutput(GroupHistory group) {
    ResolvedConsumerGroup plan = group.plan;
    if (plan.consumer().springAckMode().isEmpty() || plan.output().isEmpty()) {
      return;
    }
    if (plan.exactlyOnce()) {
      report.accept(
          KafkaDiagnostics.SPRING_LISTENER.of(
              "group "
                  + plan.name()
                  + " ran one transaction for each poll; Spring runs one for each record unless the listener takes batches, so its throughput is lower"));
    } else if (hasBrokerFailed || group.hasLostMember()) {
      report.accept(
          KafkaDiagnostics.SPRING_LISTENER.of(
              "group "
                  + plan.name()
                  + " committed only what it had written; Spring does not wait for KafkaTemplate's sends, and skips a record after 10 failures, so it can lose output"));
    }
  }
}
