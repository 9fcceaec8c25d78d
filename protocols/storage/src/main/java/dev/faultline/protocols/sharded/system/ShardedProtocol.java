package dev.faultline.protocols.sharded.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.DiagnosticTypes;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.protocols.cache.CacheSafetyRules;
import dev.faultline.protocols.cache.flawed.CacheFlaws;
import dev.faultline.protocols.cache.system.CacheLayerFactory;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.sharded.ShardOwnershipRules;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.ShardedDiagnostics;
import dev.faultline.protocols.sharded.config.ConfigValidator;
import dev.faultline.protocols.sharded.config.ShardedConfig;
import dev.faultline.protocols.sharded.config.UnusedSettingsFinder;
import dev.faultline.protocols.sharded.flawed.ShardFlaws;
import dev.faultline.protocols.sharded.table.TableService;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The protocol {@code sharded-store}. */
@BuiltInProtocol(ShardedProtocol.NAME)
public final class ShardedProtocol extends DeclaredProtocol<ShardedConfig>
    implements Protocol<ShardedConfig>, ModelScope.Provider {
  static final String NAME = "sharded-store";

  public ShardedProtocol() {
    super(
        CacheFlaws.addTo(
            ShardFlaws.addTo(
                ProtocolSpec.named(
                        NAME,
                        "A table whose shards are replicated with Raft, and move, split and merge while in use (after Bigtable, Chang and others, 2006, and TiKV).")
                    .services(TableService.NAME)
                    .tiers(Tier.SERVERS, ShardedClusterSetup.DIRECTORY, CacheLayerFactory.TIER))));
  }

  @Override
  public ModelScope scope() {
    return new ModelScope(
        "a store like TiKV or CockroachDB, but neither exactly",
        List.of(
            "Raft replication and elections",
            "reads by index or lease",
            "moves, splits and merges",
            "cached routes",
            "hedged and partial queries"),
        List.of(
            "transactions",
            "the storage engine",
            "balancing by load",
            "gateway nodes",
            "automatic replacement of dead servers",
            "leases that outlast a Raft leader",
            "reactions to slow or full disks",
            "clock offsets",
            "secondary indexes",
            "compression"));
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return CacheLayerFactory.withDiagnosticTypes(
        DiagnosticTypes.declaredIn(ShardedDiagnostics.class));
  }

  @Override
  public ShardedConfig defaults() {
    return ShardedConfig.DEFAULT;
  }

  @Override
  public ShardedConfig defaults(Duration roundTrip) {
    return ShardedConfig.fitting(roundTrip);
  }

  @Override
  public boolean multiplexes() {
    return true;
  }

  @Override
  public void check(ShardedConfig config) {
    ConfigValidator.check(config);
  }

  @Override
  public List<ConfigProblem> unsuitableDefaults(ShardedConfig config, RunSettings run) {
    return WorkloadTableMismatchFinder.ofDefaults(config, run);
  }

  @Override
  public void checkUpgrade(ShardedConfig config, ShardedConfig upgraded) {
    if (!config.equals(upgraded)) {
      throw new IllegalArgumentException(
          "an upgrade cannot change the settings of a sharded store: all its replicas must apply commands identically");
    }
  }

  @Override
  public List<InactiveSetting> inactiveSettings(ShardedConfig config, RunSettings run) {
    return Stream.concat(
            UnusedSettingsFinder.of(config, run).stream(),
            CacheLayerFactory.inactiveSettings(config.cache(), run))
        .toList();
  }

  @Override
  public Deployment<?> deploy(ShardedConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return CacheLayerFactory.deploy(
        config.cache(),
        new TableCacheAdapter(config.table()),
        nodes,
        flaw,
        own -> rules(own, CacheSafetyRules::new),
        (servers, own) -> deployStore(config, servers, own));
  }

  private Deployment<?> deployStore(
      ShardedConfig config, List<NodeId> nodes, Optional<String> flaw) {
    ShardedClusterSetup cluster =
        new ShardedClusterSetup(config, nodes, rules(flaw, ShardOwnershipRules::new));
    ConfigValidator.checkServers(config, cluster.servers());
    return ShardedDeployment.of(cluster);
  }
}
