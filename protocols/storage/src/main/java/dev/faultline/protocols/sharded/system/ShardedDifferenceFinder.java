package dev.faultline.protocols.sharded.system;

import static dev.faultline.protocols.sharded.ShardedDiagnostics.CLOCK_SKEW;
import static dev.faultline.protocols.sharded.ShardedDiagnostics.CORRUPTION;
import static dev.faultline.protocols.sharded.ShardedDiagnostics.DIRECTORY;
import static dev.faultline.protocols.sharded.ShardedDiagnostics.PARTIAL_PARTITION;
import static dev.faultline.protocols.sharded.ShardedDiagnostics.WRITE_COST;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.SlowSyncs;
import dev.faultline.fault.Target;
import dev.faultline.network.RoundTrips;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.table.TableService;
import dev.faultline.random.RandomValues;
import dev.faultline.simulation.PlannedFault;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.precheck.ClockSkewEstimate;
import dev.faultline.simulation.precheck.FaultTargetMatcher;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds, before a run, where CockroachDB or TiKV would behave differently. */
record ShardedDifferenceFinder(ShardedConfig config, RunSettings run) {
  /** 80 % of the default {@code --max-offset}. */
  private static final Duration TOLERATED_OFFSET = Duration.ofMillis(400);

  /** TiKV's {@code raft-entry-max-size}. */
  private static final long MAX_ENTRY_BYTES = 8L << 20;

  List<Diagnostic> differences() {
    List<Diagnostic> found = new ArrayList<>();
    double writes = shareOfWrites();
    if (config.replicas() > 1 && config.work().isPresent() && writes >= 0.5) {
      found.add(
          WRITE_COST
              .of(
                  "only the leader does a write's work here; the followers of TiKV and CockroachDB apply it too, so they saturate sooner")
              .withSubject("work"));
    }
    if (writes * openOnHottestKey() >= 1) {
      found.add(
          WRITE_COST
              .of(
                  "writes to one key overlap here; TiKV and CockroachDB commit them one at a time, so they are slower")
              .withSubject("workload.keys"));
    }
    if (writes > 0 && config.table().valueSize().bytes() > MAX_ENTRY_BYTES) {
      found.add(
          WRITE_COST
              .of(
                  "writes of any size succeed here; TiKV rejects those above 8 MiB, and CockroachDB those above 64 MiB")
              .withSubject("table.valueSize"));
    }
    PlannedFaults faults = PlannedFaults.of(run);
    if (ClockSkewEstimate.exceeds(run, TOLERATED_OFFSET)) {
      found.add(
          CLOCK_SKEW.of(
              "the offset of a clock does no harm here; CockroachDB's max-offset ends a node whose clock is 400 ms off, and it may serve stale reads until then"));
    }
    if (faults.effects().anyMatch(this::isPartialPartition)) {
      found.add(
          PARTIAL_PARTITION.of(
              "shards follow their Raft leader here; CockroachDB before 25.2 can lose a range for as long as a partial or one-way partition lasts"));
    }
    if (faults.stream().anyMatch(fault -> impairs(fault, run))) {
      found.add(
          DIRECTORY
              .of(
                  "requests with a cached route do not need the directory; in TiDB all transactions stall while PD's leader is slow or unreachable")
              .withSubject("impaired"));
    }
    if (faults
        .effects()
        .anyMatch(
            effect -> effect instanceof Effect.CorruptDisk && aimsAt(effect, Tier.SERVERS, run))) {
      found.add(
          CORRUPTION.of(
              "corruption is found only at a restart; TiKV and CockroachDB also find it when they read the block, so their server fails sooner"));
    }
    return found;
  }

  private List<NodeId> servers() {
    return Tier.SERVERS.among(run.nodes());
  }

  private double shareOfWrites() {
    TableService service = new TableService(config.table());
    if (!run.operations().isEmpty()) {
      return run.operations().stream()
          .mapToDouble(each -> service.readsOnly(each.operation()) ? 0 : 1)
          .average()
          .orElseThrow();
    }
    Map<String, Share> mix = run.workload().map(WorkloadSettings::mix).orElse(Map.of());
    return service.kinds().stream()
        .filter(kind -> !kind.readsOnly())
        .mapToDouble(kind -> mix.getOrDefault(kind.name(), Share.NONE).value())
        .sum();
  }

  private Duration quorumRoundTrip() {
    List<NodeId> servers = servers();
    return new RoundTrips(run.network(), run.placement())
        .until(servers.size() / 2 + 1, servers, servers)
        .getLast();
  }

  /** Estimates how many operations on the most popular key begin within one commit. */
  private double openOnHottestKey() {
    if (run.workload().isEmpty() || !run.operations().isEmpty()) {
      return 0;
    }
    WorkloadSettings load = run.workload().orElseThrow();
    double commitNanos = (double) quorumRoundTrip().toNanos();
    double busyShare =
        load.think()
            .map(think -> (double) think.sample(RandomValues.atQuantile(0.5)))
            .map(thinkNanos -> commitNanos / (commitNanos + thinkNanos))
            .orElse(1.0);
    double open =
        load.rate()
            .map(rate -> rate.perSecond() * commitNanos / 1e9)
            .orElse(load.closedLoops() * busyShare);
    int keys = load.keys().count();
    return switch (load.keys().distribution()) {
      case UNIFORM -> open / keys;
      case ZIPF -> open / (1 + StrictMath.log(keys));
      case HOT -> open / 2;
      case SEQUENTIAL -> 0;
    };
  }

  /** A directory server that goes down is reported after the run instead. */
  private static boolean impairs(PlannedFault fault, RunSettings run) {
    Effect effect = fault.effect();
    boolean delays =
        effect instanceof Effect.Pause
            || effect instanceof Effect.Slow
            || SlowSyncs.isSlowDisk(effect)
            || fault.breaksDisks()
            || effect instanceof Effect.Partition
            || effect instanceof Effect.Clog
            || fault.network().isPresent();
    return delays
        && (effect.isAimedAt(new Target.Leader())
            || aimsAt(effect, ShardedClusterSetup.DIRECTORY, run));
  }

  /** A random minority is left out, because it may contain no server of the tier. */
  private static boolean aimsAt(Effect effect, Tier tier, RunSettings run) {
    return FaultTargetMatcher.of(run, tier).isNamedBy(effect)
        || effect.isAimedAt(new Target.All())
        || effect.isAimedAt(new Target.Majority());
  }

  private boolean isPartialPartition(Effect effect) {
    return effect instanceof Effect.Partition(Cut cut)
        && (cut instanceof Cut.OneWay
            || cut instanceof Cut.Links
            || cut instanceof Cut.Bridge
            || cut instanceof Cut.Ring
            || (cut instanceof Cut.Groups groups && hasServerBetween(groups)));
  }

  /** A server that no group names reaches all of them. */
  private boolean hasServerBetween(Cut.Groups cut) {
    List<List<NodeId>> sides =
        cut.groups().stream().map(Tier.SERVERS::among).filter(side -> !side.isEmpty()).toList();
    return sides.size() > 1 && sides.stream().mapToInt(List::size).sum() < servers().size();
  }
}
