package dev.faultline.protocols.leaderless.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.DiagnosticTypes;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.protocols.cache.CacheSafetyRules;
import dev.faultline.protocols.cache.flawed.CacheFlaws;
import dev.faultline.protocols.cache.system.CacheLayerFactory;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.leaderless.QuorumClusterSetup;
import dev.faultline.protocols.leaderless.QuorumDiagnostics;
import dev.faultline.protocols.leaderless.QuorumSafetyRules;
import dev.faultline.protocols.leaderless.config.QuorumConfig;
import dev.faultline.protocols.leaderless.flawed.QuorumFlaws;
import dev.faultline.protocols.leaderless.service.QuorumKvService;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The protocol {@code quorum-store}. */
@BuiltInProtocol(QuorumProtocol.NAME)
public final class QuorumProtocol extends DeclaredProtocol<QuorumConfig>
    implements ModelScope.Provider {
  static final String NAME = "quorum-store";

  public QuorumProtocol() {
    super(
        CacheFlaws.addTo(
            QuorumFlaws.addTo(
                ProtocolSpec.named(
                        NAME,
                        "A leaderless store whose quorums are tunable, with hinted handoff, read repair and anti-entropy, after Dynamo (DeCandia and others, 2007) or Apache Cassandra 5.0.")
                    .services(QuorumKvService.NAME)
                    .tiers(Tier.SERVERS, CacheLayerFactory.TIER))));
  }

  @Override
  public ModelScope scope() {
    return new ModelScope(
        "Cassandra 5.0 and its Java driver 4, or Dynamo",
        List.of(
            "consistency levels and regions",
            "hints, read repair and anti-entropy",
            "gossip and membership changes",
            "the commit log",
            "the driver's timeouts, retries and failover"),
        List.of(
            "compaction",
            "GC pauses",
            "data from before the run",
            "other drivers",
            "start-up time",
            "the cost of tombstones",
            "lightweight transactions, TTLs, batches and scans",
            "rows with several columns",
            "changes of the replication factor",
            "the dynamic snitch",
            "the bandwidth that digest reads save",
            "one copy of a write per remote region",
            "separate pools for reads and writes",
            "token allocation"));
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return CacheLayerFactory.withDiagnosticTypes(
        DiagnosticTypes.declaredIn(QuorumDiagnostics.class));
  }

  @Override
  public QuorumConfig defaults() {
    return QuorumConfig.DEFAULT;
  }

  @Override
  public QuorumConfig defaults(Duration roundTrip) {
    return QuorumConfig.fitting(roundTrip);
  }

  @Override
  public List<ConfigProblem> unsuitableDefaults(QuorumConfig config, RunSettings run) {
    return CassandraDifferenceFinder.unsuitableDefaults(config, run);
  }

  @Override
  public boolean multiplexes() {
    return true;
  }

  @Override
  public List<InactiveSetting> inactiveSettings(QuorumConfig config, RunSettings run) {
    return Stream.concat(
            QuorumConfigWarnings.inactiveSettings(config, run).stream(),
            CacheLayerFactory.inactiveSettings(config.cache(), run))
        .toList();
  }

  @Override
  public void checkUpgrade(QuorumConfig config, QuorumConfig upgraded) {
    if (!config.equals(upgraded)) {
      throw new IllegalArgumentException(
          "an upgrade of quorum-store cannot change any setting, because the checked guarantees depend on them");
    }
  }

  @Override
  public Deployment<?> deploy(QuorumConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return CacheLayerFactory.deploy(
        config.cache(),
        new KeyValueCacheAdapter(config.valueSize()),
        nodes,
        flaw,
        own -> rules(own, CacheSafetyRules::new),
        (servers, own) -> deployStore(config, servers, own));
  }

  private Deployment<?> deployStore(
      QuorumConfig config, List<NodeId> nodes, Optional<String> flaw) {
    config.requireFits(nodes.size());
    return new QuorumDeployment(
        new QuorumClusterSetup(config, nodes, rules(flaw, QuorumSafetyRules::new)));
  }
}
