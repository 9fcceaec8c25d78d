package dev.faultline.protocols.leaderless.system;

import static dev.faultline.simulation.Misfit.warningIf;

import dev.faultline.fault.Effect;
import dev.faultline.fault.SlowSyncs;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.invariants.ConfiguredQuorumGuarantees;
import dev.faultline.protocols.leaderless.service.QuorumKvService;
import dev.faultline.simulation.ClockSkewEstimate;
import dev.faultline.simulation.Misfit;
import dev.faultline.simulation.PlannedFault;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Warns where a scenario depends on a default that differs from Cassandra's or its driver's. */
final class CassandraDifferenceWarnings {
  /** The default {@code max_mutation_size}: half a segment of the commit log. */
  private static final long MAX_MUTATION_BYTES = 16L << 20;

  /** With fewer random tokens, the busiest server has over a quarter more than the mean load. */
  private static final int EVEN_TOKENS = 8;

  private CassandraDifferenceWarnings() {}

  static List<Misfit> of(QuorumConfig config, RunSettings run) {
    return config.isDynamo()
        ? List.of()
        : Stream.concat(ofSettings(config, run), ofFaults(config, run)).toList();
  }

  private static Stream<Misfit> ofSettings(QuorumConfig config, RunSettings run) {
    boolean spansRegions = spansRegions(config, run);
    boolean reads = reads(config, run);
    boolean writes = uses(run, "put", "append");
    boolean hasBandwidth = run.network().hasBandwidth();
    String level =
        "not set, so it is ONE, which any region can meet; the Java driver's default is LOCAL_ONE";
    return Stream.of(
            warningIf(spansRegions && reads, "readConsistency", level),
            warningIf(spansRegions && (writes || uses(run, "delete")), "writeConsistency", level),
            warningIf(
                hasBandwidth && reads && new ConfiguredQuorumGuarantees(config).readResponses() > 1,
                "network",
                "each replica of a read sends its whole row; in Cassandra all but one send a digest, so reads need less bandwidth"),
            warningIf(
                hasBandwidth && writes && spansRegions && mayShareRegion(config, run),
                "network",
                "a write goes to each remote replica; Cassandra sends one copy to each region, so it needs less bandwidth between them"),
            warningIf(
                writes && config.valueSize().bytes() > MAX_MUTATION_BYTES,
                "max_mutation_size",
                "not simulated, so writes succeed that Cassandra rejects for being above 16 MiB"),
            warningIf(
                config.server().numTokens() < EVEN_TOKENS
                    && Tier.SERVERS.among(run.servers()).size() > config.replicas(),
                "allocate_tokens_for_local_replication_factor",
                "not simulated, so tokens are random, and these few spread the load less evenly than Cassandra's"))
        .flatMap(Function.identity());
  }

  private static Stream<Misfit> ofFaults(QuorumConfig config, RunSettings run) {
    PlannedFaults faults = PlannedFaults.of(run);
    return Stream.of(
            warningIf(
                reads(config, run)
                    && new ConfiguredQuorumGuarantees(config).readResponses() < config.replicas()
                    && slowsSomeServers(faults),
                "dynamic_snitch",
                "not simulated, so coordinators keep reading from a slow replica that Cassandra would avoid"),
            warningIf(
                ClockSkewEstimate.exceeds(run, config.server().writeRequestTimeout()),
                "internode_timeout",
                "not simulated; Cassandra drops writes from a server whose clock is behind by more than write_request_timeout, so more of them time out"),
            warningIf(
                faults.effects().anyMatch(SlowSyncs::isSlowDisk),
                "faults",
                "a slow disk delays only the commit log; Cassandra's reads, flushes and compactions would be slower too"),
            warningIf(
                faults.has(Effect.CorruptDisk.class),
                "faults",
                "corruption is found only at a restart; Cassandra's reads of a corrupt SSTable fail at once"),
            warningIf(
                faults.stream().anyMatch(PlannedFault::breaksDisks),
                "commit_failure_policy",
                "not simulated, so a server returns when its disk works again; Cassandra stays out until an operator restarts it"),
            warningIf(
                run.network().tcp().isEmpty() && needsRetransmission(config, run),
                "network.tcp",
                "not set, so a lost message is not retransmitted, as it would be for Cassandra and its driver"))
        .flatMap(Function.identity());
  }

  private static boolean reads(QuorumConfig config, RunSettings run) {
    return uses(run, "get", "append") || !config.freshnessProbe().isEmpty();
  }

  private static boolean uses(RunSettings run, String... kinds) {
    return Stream.of(kinds).anyMatch(kind -> run.performs(new QuorumKvService(), kind));
  }

  /** TCP repairs losses, and partitions that end before the requests time out. */
  private static boolean needsRetransmission(QuorumConfig config, RunSettings run) {
    PlannedFaults faults = PlannedFaults.of(run);
    Stream<Duration> partitions =
        faults.stream()
            .filter(fault -> fault.effect() instanceof Effect.Partition)
            .flatMap(fault -> fault.duration().map(DurationRange::min).stream());
    return !run.network().link().loss().isNone()
        || faults.network().anyMatch(noise -> !noise.loss().orElse(Share.NONE).isNone())
        || partitions.anyMatch(time -> time.compareTo(config.server().writeRequestTimeout()) < 0);
  }

  private static boolean spansRegions(QuorumConfig config, RunSettings run) {
    return config.replicasByRegion().isEmpty()
        ? hasSeveralRegions(run)
        : config.replicasByRegion().size() > 1;
  }

  /** Returns whether two replicas of a key can be in one region. */
  private static boolean mayShareRegion(QuorumConfig config, RunSettings run) {
    return config.replicasByRegion().isEmpty()
        ? config.replicas() > 1 && regions(run) < run.servers().size()
        : config.replicasByRegion().values().stream().anyMatch(factor -> factor > 1);
  }

  static boolean hasSeveralRegions(RunSettings run) {
    return regions(run) > 1;
  }

  private static long regions(RunSettings run) {
    return run.servers().stream()
        .map(server -> run.placement().locality(server).region())
        .distinct()
        .count();
  }

  private static boolean slowsSomeServers(PlannedFaults faults) {
    return faults.has(Effect.Slow.class)
        || faults
            .network()
            .anyMatch(noise ->
                noise.latency().isPresent() && !(noise.from().isEmpty() && noise.to().isEmpty()));
  }
}
