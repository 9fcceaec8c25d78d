package dev.faultline.protocols.cache.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.Sometimes;
import dev.faultline.protocols.cache.CacheConfig;
import dev.faultline.protocols.cache.CacheFact.AnswerSource;
import dev.faultline.protocols.cache.CacheFact.CacheUnreachable;
import dev.faultline.protocols.cache.CacheFact.CallFinished;
import dev.faultline.protocols.cache.CacheFact.EntryEvicted;
import dev.faultline.protocols.cache.CacheFact.EntryMissed;
import dev.faultline.protocols.cache.CacheFact.MissCause;
import dev.faultline.protocols.cache.CacheFact.RefillAbandoned;
import dev.faultline.protocols.cache.CacheFact.RefillRejected;
import dev.faultline.random.Distribution;
import dev.faultline.random.SeededRandom;
import dev.faultline.values.Capacity;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** How campaigns draw a cache, and what they should see it do. */
public final class CacheConfigGenerator {
  private static final double CACHE_PROBABILITY = 0.2;

  private CacheConfigGenerator() {}

  /** Adds cache nodes for some seeds, unless the scenario has its own. */
  public static List<NodeId> drawServers(List<NodeId> servers, SeededRandom random) {
    boolean adds =
        CacheLayerFactory.TIER.among(servers).isEmpty()
            && random.at("cache").chance(CACHE_PROBABILITY);
    int count = adds ? random.at("caches").between(1, 3) : 0;
    return Stream.concat(servers.stream(), CacheLayerFactory.TIER.numbered(count).stream())
        .toList();
  }

  /** Draws the settings if there are cache nodes, with times around the store's time scale. */
  public static Optional<CacheConfig> draw(
      List<NodeId> servers, Duration scale, SeededRandom random) {
    if (CacheLayerFactory.TIER.among(servers).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new CacheConfig(
            random.at("strategy").pick(List.of(CacheConfig.Strategy.values())),
            time(scale, 0.1, 30, random.at("ttl")),
            new Share(random.at("ttlJitter").pick(List.of(0.0, 0.0, 0.1, 0.5, 1.0))),
            maybe(random.at("capacity"), own -> new Capacity(own.between(1, 4)))
                .orElse(Capacity.UNLIMITED),
            random.at("warmKeys").pick(List.of(0, 0, 2, 50)),
            maybe(random.at("recomputeTime"), own -> delay(scale, own))
                .orElse(CacheConfig.DEFAULT.recomputeTime()),
            time(scale, 0.2, 1, random.at("timeout")),
            maybe(random.at("ejectFor"), own -> time(scale, 0.5, 10, own)),
            maybe(random.at("invalidationDelay"), own -> delay(scale, own)),
            random.at("invalidationRetries").pick(List.of(0, 1, 5)),
            maybe(
                random.at("leases"),
                own ->
                    new CacheConfig.Leases(
                        time(scale, 0.1, 10, own), time(scale, 0.1, 0.5, own.at("retry")))),
            random.at("coalescing").chance(0.5),
            maybe(
                random.at("earlyRecomputation"),
                own -> new CacheConfig.EarlyRecomputation(own.pick(List.of(0.5, 1.0, 10.0))))));
  }

  private static <T> Optional<T> maybe(SeededRandom random, Function<SeededRandom, T> value) {
    return random.chance(0.5) ? Optional.of(value.apply(random.at("value"))) : Optional.empty();
  }

  private static Distribution delay(Duration scale, SeededRandom random) {
    return new Distribution.Exponential(time(scale, 0.02, 1, random));
  }

  private static Duration time(Duration scale, double least, double most, SeededRandom random) {
    return Duration.ofMillis(
        Math.max(1, Math.round(scale.toMillis() * random.logUniform(least, most))));
  }

  static List<Sometimes> goals() {
    return List.of(
        answeredBy("cache/hit", AnswerSource.CACHE),
        answeredBy("cache/waited-for-lease", AnswerSource.CACHE_AFTER_WAIT),
        answeredBy("cache/coalesced", AnswerSource.SHARED_READ),
        missed("cache/expired", MissCause.EXPIRED),
        missed("cache/recomputed-early", MissCause.EARLY),
        new FactCoverageGoal<>("cache/evicted", EntryEvicted.class),
        new FactCoverageGoal<>("cache/refill-rejected", RefillRejected.class),
        new FactCoverageGoal<>("cache/lease-returned", RefillAbandoned.class),
        new FactCoverageGoal<>("cache/node-unreachable", CacheUnreachable.class));
  }

  private static Sometimes answeredBy(String name, AnswerSource source) {
    return new FactCoverageGoal<>(name, false, CallFinished.class, call -> call.source() == source);
  }

  private static Sometimes missed(String name, MissCause cause) {
    return new FactCoverageGoal<>(name, false, EntryMissed.class, miss -> miss.cause() == cause);
  }
}
