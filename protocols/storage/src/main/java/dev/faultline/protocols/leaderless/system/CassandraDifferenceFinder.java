package dev.faultline.protocols.leaderless.system;

import static dev.faultline.protocols.leaderless.QuorumDiagnostics.CLOCK_SKEW;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.DISK_FAULT;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.DYNAMIC_SNITCH;
import static dev.faultline.protocols.leaderless.QuorumDiagnostics.WRITE_SIZE;
import static dev.faultline.simulation.ConfigProblem.warningIf;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.Effect;
import dev.faultline.fault.SlowSyncs;
import dev.faultline.fault.Target;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.invariants.ConfiguredQuorumGuarantees;
import dev.faultline.protocols.leaderless.service.QuorumKvService;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.PlannedFault;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.precheck.ClockSkewEstimate;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds, before a run, where Cassandra or its driver would behave differently. */
final class CassandraDifferenceFinder {
  /** The default {@code max_mutation_size}: half a segment of the commit log. */
  private static final long MAX_MUTATION_BYTES = 16L << 20;

  private CassandraDifferenceFinder() {}

  static List<ConfigProblem> unsuitableDefaults(QuorumConfig config, RunSettings run) {
    if (config.isDynamo()) {
      return List.of();
    }
    boolean spansRegions = spansRegions(config, run);
    String level =
        "not set, so it is ONE, which any region can meet; the Java driver's default is LOCAL_ONE";
    return Stream.of(
            warningIf(spansRegions && reads(config, run), "readConsistency", level),
            warningIf(
                spansRegions && uses(run, "put", "append", "delete"), "writeConsistency", level),
            warningIf(
                run.network().tcp().isEmpty() && needsRetransmission(config, run),
                "network.tcp",
                "not set, so a lost message is not retransmitted, as it would be for Cassandra and its driver"))
        .flatMap(Function.identity())
        .toList();
  }

  /** A key that the scenario states is reported as not simulated instead. */
  static List<Diagnostic> differences(
      QuorumConfig config, RunSettings run, Predicate<String> isDefault) {
    if (config.isDynamo()) {
      return List.of();
    }
    PlannedFaults faults = PlannedFaults.of(run);
    List<Diagnostic> found = new ArrayList<>();
    if (isDefault.test("max_mutation_size")
        && uses(run, "put", "append")
        && config.valueSize().bytes() > MAX_MUTATION_BYTES) {
      found.add(
          WRITE_SIZE.of(
              "writes succeed that Cassandra rejects for being above max_mutation_size, 16 MiB"));
    }
    if (isDefault.test("dynamic_snitch")
        && reads(config, run)
        && new ConfiguredQuorumGuarantees(config).readResponses() < config.replicas()
        && slowsSomeServers(faults)) {
      found.add(
          DYNAMIC_SNITCH
              .of(
                  "coordinators keep reading from a slow replica that Cassandra's dynamic_snitch would avoid")
              .withSubject("slow replica"));
    }
    if (isDefault.test("internode_timeout")
        && ClockSkewEstimate.exceeds(run, config.server().writeRequestTimeout())) {
      found.add(
          CLOCK_SKEW.of(
              "Cassandra's internode_timeout drops writes from a server whose clock is behind by more than write_request_timeout, so more of them time out"));
    }
    if (faults.effects().anyMatch(SlowSyncs::isSlowDisk)) {
      found.add(
          DISK_FAULT
              .of(
                  "a slow disk delays only the commit log; Cassandra's reads, flushes and compactions would be slower too")
              .withSubject("slow"));
    }
    if (faults.has(Effect.CorruptDisk.class)) {
      found.add(
          DISK_FAULT
              .of(
                  "corruption is found only at a restart; Cassandra's reads of a corrupt SSTable fail at once")
              .withSubject("corrupt"));
    }
    if (isDefault.test("commit_failure_policy")
        && faults.stream().anyMatch(PlannedFault::breaksDisks)) {
      found.add(
          DISK_FAULT
              .of(
                  "a server returns when its disk works again; Cassandra's commit_failure_policy keeps it out until an operator restarts it")
              .withSubject("failed"));
    }
    return found;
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

  static boolean hasSeveralRegions(RunSettings run) {
    return run.servers().stream()
            .map(server -> run.placement().locality(server).region())
            .distinct()
            .count()
        > 1;
  }

  private static boolean slowsSomeServers(PlannedFaults faults) {
    return faults
            .targetsOf(fault -> fault.effect() instanceof Effect.Slow)
            .anyMatch(target -> !(target instanceof Target.All))
        || faults
            .network()
            .anyMatch(noise ->
                noise.latency().isPresent() && !(noise.from().isAny() && noise.to().isAny()));
  }
}
