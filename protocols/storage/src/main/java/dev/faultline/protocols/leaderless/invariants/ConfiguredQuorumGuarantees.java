package dev.faultline.protocols.leaderless.invariants;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.values.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What a configuration promises for operations at its default consistency levels. */
public record ConfiguredQuorumGuarantees(QuorumConfig config) {
  private List<String> regions() {
    return config.replicasByRegion().isEmpty()
        ? List.of("")
        : List.copyOf(config.replicasByRegion().keySet());
  }

  private RequiredReplicaCounts read(String region) {
    return RequiredReplicaCounts.of(config.readLevel(), config.dynamo().r(), region, config);
  }

  private RequiredReplicaCounts write(String region) {
    return config.writeLevel().equals(Optional.of(ConsistencyLevel.ANY))
        ? RequiredReplicaCounts.NONE
        : RequiredReplicaCounts.of(config.writeLevel(), config.dynamo().w(), region, config);
  }

  public int readResponses() {
    return fewestResponses(this::read);
  }

  public int writeResponses() {
    return Math.max(1, fewestResponses(this::write));
  }

  private int fewestResponses(Function<String, RequiredReplicaCounts> level) {
    return regions().stream().map(level).mapToInt(RequiredReplicaCounts::total).min().orElseThrow();
  }

  /** Returns how many servers may be down, whichever they are, while all requests can succeed. */
  public int toleratedFailures(int servers) {
    int spareReplicas =
        regions().stream()
            .mapToInt(region -> Math.min(slack(read(region)), slack(write(region))))
            .min()
            .orElseThrow();
    return spareReplicas + (config.isSloppy() ? servers - config.replicas() : 0);
  }

  private int slack(RequiredReplicaCounts needed) {
    return needed.byRegion().entrySet().stream()
        .mapToInt(
            each -> config.replicasByRegion().getOrDefault(each.getKey(), 0) - each.getValue())
        .min()
        .orElse(config.replicas() - needed.total());
  }

  /** The model {@code eventual} also demands that no acknowledged write or append is lost. */
  public List<ConsistencyModel> models() {
    return config.usesVectorClocks()
            && config.server().syncsBeforeAck()
            && config.repairInterval().isPresent()
        ? List.of(ConsistencyModel.EVENTUAL)
        : List.of();
  }

  /** Returns the promises as sentences for a run's summary. */
  public List<String> notes() {
    String reads = config.cache().isPresent() ? "Uncached reads" : "Reads";
    List<String> notes = new ArrayList<>();
    notes.add(
        overlap(this::write)
            .map(scope ->
                reads
                    + " see acknowledged writes"
                    + scope
                    + (config.isSloppy()
                        ? ", unless a fallback server stands in for a replica."
                        : "."))
            .orElse(
                "Reads may miss acknowledged writes: read and write quorums need not overlap."));
    notes.add(
        overlap(this::read)
            .filter(scope -> config.hasBlockingReadRepair())
            .map(scope -> reads + " are monotonic" + scope + " while no range moves.")
            .orElse("Monotonic reads are not promised."));
    notes.add(
        config.usesVectorClocks()
            ? "Concurrent writes are kept as siblings."
            : "The highest timestamp wins: clock skew loses writes, and concurrent appends lose updates.");
    if (!config.server().syncsBeforeAck()) {
      notes.add(
          "A crash may lose a replica's writes of the last "
              + Durations.format(config.server().commitLogSyncPeriod())
              + ", even acknowledged ones.");
    }
    notes.add(
        config.repairInterval().isPresent()
            ? "Replicas converge by anti-entropy."
            : "No anti-entropy runs, so a replica that misses a write and its hint may stay stale.");
    return notes;
  }

  /**
   * Returns where reads overlap with other requests, as the end of a clause; empty if they need
   * not.
   */
  private Optional<String> overlap(Function<String, RequiredReplicaCounts> other) {
    if (regions().stream()
        .allMatch(one ->
            regions().stream().allMatch(two -> read(one).intersects(other.apply(two), config)))) {
      return Optional.of("");
    }
    return regions().stream()
            .allMatch(region -> read(region).intersects(other.apply(region), config))
        ? Optional.of(" within each region")
        : Optional.empty();
  }
}
