package dev.faultline.protocols.cache.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.protocols.cache.BackingStoreAdapter;
import dev.faultline.protocols.cache.CacheConfig;
import dev.faultline.protocols.cache.CacheSafetyRules;
import dev.faultline.protocols.cache.CacheSetup;
import dev.faultline.protocols.cache.flawed.CacheFlaws;
import dev.faultline.protocols.cache.metrics.StaleEntryMetricCollector;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** What a store's protocol calls to offer a cache. */
public final class CacheLayerFactory {
  /** The cache nodes, {@code m1} onwards. */
  public static final Tier TIER = new Tier("caches", 'm', 0, 0);

  private CacheLayerFactory() {}

  /** Returns the servers that are not cache nodes. */
  private static List<NodeId> storeNodes(List<NodeId> servers) {
    return servers.stream().filter(server -> server.name().charAt(0) != TIER.letter()).toList();
  }

  /**
   * Deploys a store, behind a cache if there are cache nodes.
   *
   * @param rules returns the rules that the protocol declared for a flaw of the cache, if any
   * @param store deploys the store on its own nodes, with its own flaw
   */
  @SuppressWarnings("unchecked") // The store's nodes get only the store's messages.
  public static Deployment<?> deploy(
      Optional<CacheConfig> config,
      BackingStoreAdapter adapter,
      List<NodeId> nodes,
      Optional<String> flaw,
      Function<Optional<String>, CacheSafetyRules> rules,
      BiFunction<List<NodeId>, Optional<String>, Deployment<?>> store) {
    Optional<String> own = flaw.filter(CacheFlaws.IDS::contains);
    Deployment<?> backend =
        store.apply(storeNodes(nodes), own.isPresent() ? Optional.empty() : flaw);
    List<NodeId> caches = TIER.among(nodes);
    if (caches.isEmpty() && config.isEmpty()) {
      return backend;
    }
    if (caches.isEmpty()) {
      throw new IllegalArgumentException(
          "cache: a cache needs nodes, such as nodes: { servers: 3, caches: 2 }; write cache: false for no cache");
    }
    if (config.isEmpty()) {
      throw new IllegalArgumentException(
          "cache: cache nodes need this section; write 'cache: true' under 'config' for its defaults, or 'caches: 0' under 'nodes' for no cache");
    }
    return new CachedDeployment(
        (Deployment<Object>) backend,
        storeNodes(nodes),
        new CacheSetup(config.get(), rules.apply(own), adapter, caches));
  }

  /** Returns a store's types of diagnostic, followed by the cache's. */
  public static List<DiagnosticType> withDiagnosticTypes(List<DiagnosticType> ofStore) {
    return Stream.concat(ofStore.stream(), Stream.of(StaleEntryMetricCollector.STALE_HITS))
        .toList();
  }

  /** Returns the cache's settings and flaws that have no effect in a run. */
  public static Stream<InactiveSetting> inactiveSettings(
      Optional<CacheConfig> config, RunSettings run) {
    return config
        .map(cache -> new CacheConfigWarnings(cache, run).inactiveSettings())
        .orElseGet(() ->
            InactiveSetting.unless(
                false, "the section cache and cache nodes", CacheFlaws.IDS.toArray(String[]::new)));
  }
}
