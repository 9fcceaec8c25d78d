package dev.faultline.protocols.kafka.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.protocols.kafka.config.BrokerConfig;
import dev.faultline.protocols.kafka.config.GroupProtocol;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/** Who has coordinated one group and owned its partitions, and who has failed. */
final class GroupHistory {
  /** Kafka's {@code offsets.retention.minutes}. */
  private static final long OFFSETS_RETENTION_NANOS = Duration.ofDays(7).toNanos();

  /** A round trip that is long enough to show in the pause of a rebalance. */
  private static final long NOTABLE_ROUND_TRIP_NANOS = 100_000_000;

  /** After a longer absence, the time that an application needs to start adds little. */
  private static final long SHORT_ABSENCE_NANOS = Duration.ofSeconds(30).toNanos();

  final ResolvedConsumerGroup plan;
  private final BrokerConfig broker;
  private final Consumer<Diagnostic> report;
  private boolean hasLostMember;
  private boolean hasFailedOver;
  private Optional<NodeId> coordinator = Optional.empty();
  private OptionalLong coordinatorStoppedAt = OptionalLong.empty();

  private final Map<TopicPartition, NodeId> latestOwners = new HashMap<>();
  private final Map<NodeId, Long> assignedAt = new HashMap<>();

  /** The members that have stopped, and have had no assignment since. */
  private final Set<NodeId> stopped = new HashSet<>();

  private long lastStop;
  private Optional<NodeId> failedWithFewer = Optional.empty();
  private boolean hasBusiestFailed;

  /** The shortest time from an assignment to its offsets; empty before the first. */
  private OptionalLong roundTrip = OptionalLong.empty();

  GroupHistory(ResolvedConsumerGroup plan, BrokerConfig broker, Consumer<Diagnostic> report) {
    this.plan = plan;
    this.broker = broker;
    this.report = report;
  }

  void coordinatorElected(NodeId node, int epoch, long time) {
    checkCoordinatorOutage(time);
    coordinatorStoppedAt = OptionalLong.empty();
    coordinator = Optional.of(node);
    hasFailedOver |= epoch > 0;
  }

  boolean hasKeptCoordinator() {
    return !hasFailedOver && coordinatorStoppedAt.isEmpty();
  }

  boolean hasLostMember() {
    return hasLostMember;
  }

  void evicted() {
    hasLostMember = true;
  }

  void assigned(NodeId member, List<TopicPartition> partitions, long time) {
    if (stopped.containsAll(plan.members())
        && !latestOwners.isEmpty()
        && time - lastStop > OFFSETS_RETENTION_NANOS) {
      report.accept(
          KafkaDiagnostics.OFFSET_EXPIRY.of(
              "group "
                  + plan.name()
                  + " kept its offsets without members; by default Kafka deletes them after 7 days"));
    }
    assignedAt.put(member, time);
    boolean hasRestarted = stopped.remove(member) && time - lastStop < SHORT_ABSENCE_NANOS;
    for (TopicPartition partition : partitions) {
      NodeId previous = latestOwners.put(partition, member);
      boolean isOwn = member.equals(previous);
      if (isOwn ? hasRestarted : previous != null && hasLostMember) {
        report.accept(
            KafkaDiagnostics.APPLICATION_START
                .of(
                    member
                        + (isOwn ? " started" : " took over " + partition)
                        + " in no time, unlike a real Kafka application")
                // A restart may have to wait for its old session anyway.
                .withRemedy("add what yours needs to the " + (isOwn ? "fault's length" : "stall")));
      }
    }
  }

  void resumed(NodeId member, long time) {
    long elapsed = time - assignedAt.getOrDefault(member, time);
    roundTrip = OptionalLong.of(Math.min(elapsed, roundTrip.orElse(elapsed)));
  }

  void stopped(NodeId node, long time) {
    if (plan.members().contains(node)) {
      stopped.add(node);
      lastStop = time;
      failed(node);
    } else if (coordinator.equals(Optional.of(node)) && coordinatorStoppedAt.isEmpty()) {
      coordinatorStoppedAt = OptionalLong.of(time);
    }
  }

  /**
   * {@code ConsumerCoordinator.poll} waits for a coordinator. That is minor beside the stall of an
   * ordinary failover, and an application that commits by itself is blocked in the model too.
   */
  private void checkCoordinatorOutage(long time) {
    long failover = broker.brokerSessionTimeout().toNanos();
    if (time - coordinatorStoppedAt.orElse(time) > 2 * failover
        && plan.consumer().groupProtocol() == GroupProtocol.CLASSIC
        && plan.consumer().enableAutoCommit()) {
      report.accept(
          KafkaDiagnostics.BLOCKED_POLL.of(
              "group "
                  + plan.name()
                  + " polled at full speed without a coordinator; in Kafka each poll then blocks for its whole timeout"));
    }
  }

  void expired(NodeId member) {
    if (!stopped.contains(member)) {
      failed(member);
    }
  }

  private void failed(NodeId member) {
    hasLostMember = true;
    if (plan.members().stream()
        .anyMatch(other -> !stopped.contains(other) && ownedBy(other) > ownedBy(member))) {
      failedWithFewer = failedWithFewer.or(() -> Optional.of(member));
    } else {
      hasBusiestFailed |= ownedBy(member) > 0;
    }
  }

  private int ownedBy(NodeId member) {
    return Collections.frequency(latestOwners.values(), member);
  }

  void finish(long end) {
    checkCoordinatorOutage(end);
    if (failedWithFewer.isPresent() && !hasBusiestFailed) {
      report.accept(
          KafkaDiagnostics.FAULT_TARGET
              .of(
                  failedWithFewer.get()
                      + " failed with fewer partitions than another member; in Kafka member ids decide that")
              .withRemedy("fail the others too")
              .withSubject("member"));
    }
    if (hasLostMember
        && plan.consumer().groupProtocol() == GroupProtocol.CLASSIC
        && roundTrip.orElse(0) >= NOTABLE_ROUND_TRIP_NANOS) {
      report.accept(
          KafkaDiagnostics.SYNC_GROUP.of(
              "group "
                  + plan.name()
                  + " rebalanced without SyncGroup; in Kafka that adds a round trip of "
                  + NumberFormats.scaledDuration(roundTrip.getAsLong())));
    }
  }
}
