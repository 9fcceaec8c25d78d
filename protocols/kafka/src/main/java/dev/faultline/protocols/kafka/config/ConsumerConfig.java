package dev.faultline.protocols.kafka.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Inline;
import dev.faultline.values.NotSimulated;
import dev.faultline.values.PropertyKeyCatalog;
import dev.faultline.values.PropertySection;
import dev.faultline.values.Require;
import dev.faultline.values.Spelled;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The settings of a consumer. */
@NotSimulated({
  KafkaConfigKeys.CONSUMER,
  KafkaConfigKeys.CLIENT,
  KafkaConfigKeys.COMMON,
  KafkaConfigKeys.FORMER_CLIENT,
  KafkaConfigKeys.CLIENT_PREFIXES
})
public record ConsumerConfig(
    @Spelled("group.id")
        @About("The name of the only group if the scenario lists no groups; app if omitted.")
        Optional<String> groupId,
    @Spelled("group.protocol")
        @About("Who assigns partitions: a member (classic) or the broker (consumer, KIP-848).")
        GroupProtocol groupProtocol,
    @Spelled("partition.assignment.strategy")
        @About(
            "The assignors of a classic group; the first is used, cooperatively if all support that. Range if omitted.")
        Optional<List<ClientAssignor>> partitionAssignmentStrategy,
    @Spelled("group.remote.assignor")
        @About("The assignor with group.protocol=consumer; uniform if omitted.")
        Optional<RemoteAssignor> groupRemoteAssignor,
    @Spelled("group.instance.id")
        @About("Any value makes the members static, each under its own name.")
        Optional<String> groupInstanceId,
    @Spelled("session.timeout.ms")
        @About(
            "A member of a classic group that is silent for this long is removed; 45 s if omitted.")
        Optional<Duration> statedSessionTimeout,
    @Spelled("heartbeat.interval.ms")
        @About("How often a member of a classic group sends a heartbeat; 3 s if omitted.")
        Optional<Duration> statedHeartbeatInterval,
    @Spelled("max.poll.interval.ms")
        @About("A member leaves its group if one batch takes longer than this.")
        Duration maxPollInterval,
    @Spelled("max.poll.records") @About("The most records that one poll returns.")
        int maxPollRecords,
    @Spelled("enable.auto.commit")
        @About("If false, the application commits after each batch; true if omitted.")
        Optional<Boolean> statedAutoCommit,
    @Spelled("auto.commit.interval.ms") @About("How often offsets are committed automatically.")
        Duration autoCommitInterval,
    @Spelled("auto.offset.reset")
        @About(
            "Where a member starts without a valid offset. If omitted, the group exists already: it starts at offset 0, and resets to latest.")
        Optional<OffsetReset> statedOffsetReset,
    @Spelled("isolation.level")
        @About(
            "Whether records of open and aborted transactions are read; read_uncommitted if omitted.")
        Optional<IsolationLevel> isolationLevel,
    @Spelled("fetch.max.wait.ms")
        @About("How long a broker holds a fetch while it has fewer than fetch.min.bytes.")
        Duration fetchMaxWait,
    @Spelled("fetch.min.bytes") @About("The bytes for which a broker answers a fetch at once.")
        int fetchMinBytes,
    @Spelled("max.partition.fetch.bytes")
        @About("The bytes that are fetched from one partition at a time.")
        int maxPartitionFetchBytes,
    @Spelled("default.api.timeout.ms")
        @About("How long a blocking call, such as a commit, may take.")
        Duration defaultApiTimeout,
    @About(
            "Runs the consumer in Spring's listener container, which without auto-commit commits after each batch or record, and the position of a reset to latest.")
        Optional<SpringAckMode> springAckMode,
    @Inline ConnectionConfig connection)
    implements ClientConfig, PropertySection {
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(45);
  private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(3);

  @Defaults
  public static final ConsumerConfig DEFAULT =
      new ConsumerConfig(
          /* groupId= */ Optional.empty(),
          /* groupProtocol= */ GroupProtocol.CLASSIC,
          /* partitionAssignmentStrategy= */ Optional.empty(),
          /* groupRemoteAssignor= */ Optional.empty(),
          /* groupInstanceId= */ Optional.empty(),
          /* statedSessionTimeout= */ Optional.empty(),
          /* statedHeartbeatInterval= */ Optional.empty(),
          /* maxPollInterval= */ Duration.ofMinutes(5),
          /* maxPollRecords= */ 500,
          /* statedAutoCommit= */ Optional.empty(),
          /* autoCommitInterval= */ Duration.ofSeconds(5),
          /* statedOffsetReset= */ Optional.empty(),
          /* isolationLevel= */ Optional.empty(),
          /* fetchMaxWait= */ Duration.ofMillis(500),
          /* fetchMinBytes= */ 1,
          /* maxPartitionFetchBytes= */ 1_048_576,
          /* defaultApiTimeout= */ Duration.ofSeconds(60),
          /* springAckMode= */ Optional.empty(),
          /* connection= */ ConnectionConfig.DEFAULT);

  public ConsumerConfig {
    statedSessionTimeout.ifPresent(
        value -> KafkaConfigLimits.interval("session.timeout.ms", value));
    statedHeartbeatInterval.ifPresent(
        value -> KafkaConfigLimits.interval("heartbeat.interval.ms", value));
    KafkaConfigLimits.interval("max.poll.interval.ms", maxPollInterval);
    Require.atLeast(1, "max.poll.records", maxPollRecords);
    Require.notNegative("auto.commit.interval.ms", autoCommitInterval);
    Require.notNegative("fetch.max.wait.ms", fetchMaxWait);
    Require.atLeast(0, "fetch.min.bytes", fetchMinBytes);
    Require.atLeast(0, "max.partition.fetch.bytes", maxPartitionFetchBytes);
    KafkaConfigLimits.interval("default.api.timeout.ms", defaultApiTimeout);
    groupId.ifPresent(id -> KafkaConfigLimits.notBlank("group.id", id));
    groupInstanceId.ifPresent(id -> KafkaConfigLimits.notBlank("group.instance.id", id));
    partitionAssignmentStrategy = partitionAssignmentStrategy.map(List::copyOf);
    if (partitionAssignmentStrategy.filter(List::isEmpty).isPresent()) {
      throw new IllegalArgumentException(
          "partition.assignment.strategy: expected at least one assignor");
    }
    if (groupProtocol == GroupProtocol.CONSUMER) {
      refuse(
          "partition.assignment.strategy",
          partitionAssignmentStrategy,
          groupProtocol,
          "group.remote.assignor");
      refuse(
          "session.timeout.ms",
          statedSessionTimeout,
          groupProtocol,
          "the broker's group.consumer.session.timeout.ms");
      refuse(
          "heartbeat.interval.ms",
          statedHeartbeatInterval,
          groupProtocol,
          "the broker's group.consumer.heartbeat.interval.ms");
    } else {
      refuse(
          "group.remote.assignor",
          groupRemoteAssignor,
          groupProtocol,
          "partition.assignment.strategy");
      KafkaConfigLimits.above(
          "session.timeout.ms",
          statedSessionTimeout.orElse(SESSION_TIMEOUT),
          "heartbeat.interval.ms",
          statedHeartbeatInterval.orElse(HEARTBEAT_INTERVAL));
    }
  }

  private static void refuse(
      String key, Optional<?> value, GroupProtocol protocol, String instead) {
    if (value.isPresent()) {
      throw new IllegalArgumentException(
          key + ": not allowed with group.protocol=" + protocol + "; use " + instead);
    }
  }

  public RebalanceProtocol rebalanceProtocol() {
    if (groupProtocol == GroupProtocol.CONSUMER) {
      return RebalanceProtocol.CONSUMER;
    }
    return clientAssignors().stream().allMatch(ClientAssignor.COOPERATIVE_STICKY::equals)
        ? RebalanceProtocol.COOPERATIVE
        : RebalanceProtocol.EAGER;
  }

  public AssignmentStrategy assignor() {
    if (groupProtocol == GroupProtocol.CLASSIC) {
      return clientAssignors().getFirst().strategy();
    }
    return switch (groupRemoteAssignor.orElse(RemoteAssignor.UNIFORM)) {
      case UNIFORM -> AssignmentStrategy.STICKY;
      case RANGE -> AssignmentStrategy.RANGE;
    };
  }

  private List<ClientAssignor> clientAssignors() {
    return partitionAssignmentStrategy.orElse(
        List.of(ClientAssignor.RANGE, ClientAssignor.COOPERATIVE_STICKY));
  }

  /** Returns the session timeout of a classic group; the broker sets that of other groups. */
  public Duration sessionTimeout() {
    return statedSessionTimeout.orElse(SESSION_TIMEOUT);
  }

  /** Returns the heartbeat interval of a classic group; the broker sets that of other groups. */
  public Duration heartbeatInterval() {
    return statedHeartbeatInterval.orElse(HEARTBEAT_INTERVAL);
  }

  public boolean enableAutoCommit() {
    return statedAutoCommit.orElse(true);
  }

  /** Returns whether Spring's listener container commits the offsets. */
  public boolean isCommittedBySpring() {
    return springAckMode.isPresent() && !enableAutoCommit();
  }

  public OffsetReset autoOffsetReset() {
    return statedOffsetReset.orElse(OffsetReset.LATEST);
  }

  /**
   * Returns whether the reset applies to a group that starts late or has lost its offsets.
   * Otherwise it is assumed to have committed offset 0.
   */
  public boolean resetsAbsentOffsets() {
    return statedOffsetReset.isPresent();
  }

  public boolean readsCommitted() {
    return isolationLevel.equals(Optional.of(IsolationLevel.READ_COMMITTED));
  }

  public boolean isStatic() {
    return groupInstanceId.isPresent();
  }

  @Override
  public PropertyKeyCatalog catalog() {
    return KafkaConfigKeyCatalog.CONSUMER;
  }
}
