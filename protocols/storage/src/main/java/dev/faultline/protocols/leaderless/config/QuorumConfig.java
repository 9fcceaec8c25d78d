package dev.faultline.protocols.leaderless.config;

import dev.faultline.protocols.cache.CacheConfig;
import dev.faultline.protocols.cache.system.CacheConfigGenerator;
import dev.faultline.protocols.client.Waits;
import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.simulation.Tier;
import dev.faultline.values.About;
import dev.faultline.values.DataSize;
import dev.faultline.values.Inline;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** The configuration of the protocol {@code quorum-store}. */
@UnknownKeyHint(
    keys = "heartbeat",
    advice =
        "set gossipInterval for servers, or clientHeartbeat for Dynamo's clients and driver.advanced.heartbeat.interval for Cassandra's")
@UnknownKeyHint(
    keys = "failureTimeout",
    advice = "set phi_convict_threshold; each unit is 2.3 mean heartbeat intervals of silence")
@UnknownKeyHint(keys = "minInSync", advice = "set writeConsistency, or w with mode: dynamo")
@UnknownKeyHint(
    keys = "shards",
    advice = "set num_tokens, the number of ranges of the ring for each server")
@UnknownKeyHint(
    keys = "clientRetry",
    advice =
        "set driver.basic.request.default-idempotence to retry, or driver: false for a client that fails over after two to three times clientHeartbeat")
@UnknownKeyHint(
    keys = "datastax-java-driver",
    advice = "write its settings under driver, with dotted keys")
public record QuorumConfig(
    @About("The system whose rules apply.") Mode mode,
    @Inline DynamoSettings dynamo,
    @Inline CassandraSettings cassandra,
    @Inline ServerSettings server,
    @About("Whose wall clock gives a write its timestamp.") Timestamps timestamps,
    @About(
            "Cassandra: clients behave like its Java driver. With false, they fail over quickly and resend requests, as Dynamo's do.")
        Optional<DriverSettings> driver,
    @About(
            "Without driver: how often a client pings a silent coordinator; it fails over after two to three such intervals.")
        Duration clientHeartbeat,
    @About("The size of each version of a value in messages.") DataSize valueSize,
    @About("Guarantees that are checked even where the settings do not promise them.")
        List<QuorumGuarantee> require,
    @About(
            "The delays after each acknowledged write at which its client reads it back, to measure freshness; 0s is always added.")
        List<Duration> freshnessProbe,
    @About(CacheConfig.ABOUT) Optional<CacheConfig> cache)
    implements RandomizableConfig {
  public static final QuorumConfig DEFAULT = fitting(Duration.ZERO);

  public enum Mode {
    CASSANDRA,
    DYNAMO
  }

  public enum Timestamps {
    CLIENT,
    COORDINATOR
  }

  public QuorumConfig {
    QuorumConfigLimits.interval("clientHeartbeat", clientHeartbeat);
    QuorumConfigLimits.size("valueSize", valueSize);
    require = List.copyOf(require);
    freshnessProbe = probeDelays(freshnessProbe);
  }

  private static List<Duration> probeDelays(List<Duration> stated) {
    stated.forEach(delay -> Require.withinADay("freshnessProbe", delay));
    return stated.isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(Duration.ZERO), stated.stream()).distinct().sorted().toList();
  }

  /** Returns the defaults for a network with this round-trip time. */
  public static QuorumConfig fitting(Duration roundTrip) {
    return new QuorumConfig(
        Mode.CASSANDRA,
        DynamoSettings.fitting(roundTrip),
        CassandraSettings.DEFAULT,
        ServerSettings.DEFAULT,
        Timestamps.CLIENT,
        Optional.of(DriverSettings.DEFAULT),
        Waits.fitting(Duration.ofMillis(100), 2, roundTrip),
        new DataSize(1000),
        List.of(),
        List.of(),
        Optional.empty());
  }

  /** Returns the settings of the Java driver, if clients use it. */
  public Optional<DriverSettings> activeDriver() {
    return driver.filter(settings -> !isDynamo());
  }

  public boolean isDynamo() {
    return mode == Mode.DYNAMO;
  }

  public boolean usesVectorClocks() {
    return isDynamo() && dynamo.conflicts() == DynamoSettings.Conflicts.VECTOR_CLOCKS;
  }

  public boolean isSloppy() {
    return isDynamo() && dynamo.sloppyQuorum() && server.hintedHandoffEnabled();
  }

  public boolean hasBlockingReadRepair() {
    return !isDynamo() && cassandra.readRepair() == CassandraSettings.ReadRepair.BLOCKING;
  }

  /** Returns the replication factor of each region; empty if placement ignores regions. */
  public SortedMap<String, Integer> replicasByRegion() {
    return isDynamo() ? Collections.emptySortedMap() : cassandra.replication();
  }

  /** Returns whether a replication factor for the whole cluster honours failure domains. */
  public boolean spreadsReplicas() {
    return cassandra
        .strategy()
        .filter(strategy -> !isDynamo())
        .map(strategy -> strategy == CassandraSettings.Strategy.NETWORK_TOPOLOGY)
        .orElse(true);
  }

  /** Returns the number of replicas of a key in all regions together. */
  public int replicas() {
    if (isDynamo()) {
      return dynamo.n();
    }
    return cassandra.replication().isEmpty()
        ? cassandra.replicationFactor()
        : cassandra.replication().values().stream().mapToInt(Integer::intValue).sum();
  }

  /** Returns the default level of reads; empty for Dynamo's r. */
  public Optional<ConsistencyLevel> readLevel() {
    return isDynamo() ? Optional.empty() : Optional.of(cassandra.readConsistency());
  }

  /** Returns the default level of writes; empty for Dynamo's w. */
  public Optional<ConsistencyLevel> writeLevel() {
    return isDynamo() ? Optional.empty() : Optional.of(cassandra.writeConsistency());
  }

  /** Returns how often Merkle trees are compared; empty for never. */
  public Optional<Duration> repairInterval() {
    return isDynamo()
        ? Optional.of(dynamo.antiEntropyInterval()).filter(interval -> dynamo.antiEntropy())
        : cassandra.repairInterval();
  }

  /**
   * Throws an {@link IllegalArgumentException} unless the quorums fit the replicas, and those the
   * servers.
   */
  public void requireFits(int servers) {
    if (servers > QuorumConfigLimits.SERVERS) {
      throw new IllegalArgumentException(
          "quorum-store must have at most "
              + QuorumConfigLimits.SERVERS
              + " servers, got "
              + servers);
    }
    if (isDynamo()) {
      requireQuorum("r", dynamo.r());
      requireQuorum("w", dynamo.w());
    } else {
      requireQuorum("readConsistency", cassandra.readConsistency().minReplicas());
      requireQuorum("writeConsistency", cassandra.writeConsistency().minReplicas());
    }
    if (replicas() > servers) {
      throw new IllegalArgumentException(
          replicasSetting()
              + ": "
              + replicas()
              + " replicas need as many servers, but system.nodes is "
              + servers);
    }
  }

  private void requireQuorum(String setting, int size) {
    if (size > replicas()) {
      throw new IllegalArgumentException(
          setting
              + ": a quorum must be at most the replication factor '"
              + replicasSetting()
              + "', which is "
              + replicas()
              + ", got "
              + size);
    }
  }

  /** Returns the name of the setting that determines {@link #replicas}. */
  public String replicasSetting() {
    if (isDynamo()) {
      return "n";
    }
    return cassandra.replication().isEmpty() ? "replication_factor" : "replication";
  }

  @Override
  public Duration timeScale() {
    return server.writeRequestTimeout();
  }

  @Override
  public Duration maxServiceTime() {
    return timeScale().dividedBy(1000);
  }

  @Override
  public QuorumConfig draw(List<NodeId> servers, SeededRandom random) {
    return new QuorumConfigGenerator(this, Tier.SERVERS.among(servers).size(), random)
        .draw(servers);
  }

  @Override
  public List<NodeId> drawServers(List<NodeId> servers, SeededRandom random) {
    return CacheConfigGenerator.drawServers(servers, random);
  }

  @Override
  public List<String> regions() {
    return List.copyOf(replicasByRegion().keySet());
  }
}
