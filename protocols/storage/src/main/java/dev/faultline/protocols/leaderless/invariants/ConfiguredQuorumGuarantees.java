package dev.faultline.protocols.leaderless.invariants;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.protocols.leaderless.config.ConsistencyLevel;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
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
}
