package dev.faultline.protocols.balancer.health;

import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.health.HealthFact.Panic;
import dev.faultline.protocols.balancer.health.HostHealth.Reason;
import dev.faultline.protocols.balancer.health.PriorityLoad.HostCounts;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.values.Hash;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Selects the hosts that a policy may pick from: first a priority level, then a zone, then a subset
 * for slow start. The probabilities are precomputed, so a request needs only one random draw.
 */
final class HostSubsetSelector {
  private final Context<?> context;
  private final Cluster cluster;
  private final HostHealth health;
  private final List<List<Host>> levels;
  private final PeerBalancers callers;
  private final int[] levelOfHost;
  private final SlowStartQuota quota;
  private final BitSet panicking = new BitSet();

  private WeightedChoice<Pool> pools = new WeightedChoice<>();

  /** The pools for spillover and retries: one per level with eligible hosts, in priority order. */
  private final List<Pool> overflow = new ArrayList<>();

  // Interns lists, because policies cache tables by list identity. Never iterated.
  private Map<List<Host>, List<Host>> lists = new HashMap<>();
  private Map<List<Host>, List<Host>> earlierLists = new HashMap<>();

  /** The hosts of a level or zone. Each is offered with its slow start factor as probability. */
  private record Pool(
      int level,
      List<Host> hosts,
      WeightedChoice<List<Host>> offers,
      List<SlowStartQuota.Share> limited) {}

  private record Rank(int priority, boolean remote, Duration distance, String region) {
    static final Comparator<Rank> ORDER =
        Comparator.comparingInt(Rank::priority)
            .thenComparing(Rank::remote)
            .thenComparing(Rank::distance)
            .thenComparing(Rank::region);
  }

  HostSubsetSelector(
      Context<?> context,
      Cluster cluster,
      List<Host> hosts,
      HostHealth health,
      PeerBalancers callers) {
    this.context = context;
    this.cluster = cluster;
    this.health = health;
    SortedMap<Rank, List<Host>> ranked = new TreeMap<>(Rank.ORDER);
    hosts.forEach(host -> ranked.computeIfAbsent(rank(host), any -> new ArrayList<>()).add(host));
    this.levels = List.copyOf(ranked.values());
    this.callers = callers;
    this.quota = new SlowStartQuota(hosts.size());
    this.levelOfHost = new int[hosts.size()];
    for (int level = 0; level < levels.size(); level++) {
      for (Host host : levels.get(level)) {
        levelOfHost[host.index()] = level;
      }
    }
  }

  private Rank rank(Host host) {
    Topology topology = cluster.routing().nearestRegion() ? context.topology() : Topology.FLAT;
    String here = topology.locality(context.self()).region();
    String there = topology.locality(host.id()).region();
    // A node in no region is equally far from all.
    return new Rank(
        cluster.routing().priority(host.id()),
        !here.isEmpty() && !here.equals(there),
        topology.roundTrip(here, there),
        here.isEmpty() ? "" : there);
  }

  int level(Host host) {
    return levelOfHost[host.index()];
  }

  @Nullable Host pick(long bits, Function<List<Host>, Host> policy) {
    if (pools.isEmpty()) {
      return null;
    }
    Pool pool = pools.draw(bits);
    long slowStartBits = Hash.mix(bits);
    Host host = policy.apply(pool.offers().draw(slowStartBits));
    if (!pool.limited().isEmpty() && !quota.admits(pool.limited(), host)) {
      host = policy.apply(pool.offers().last());
    }
    for (int i = 0; isFull(host) && i < overflow.size(); i++) {
      Pool wider = overflow.get(i);
      if (wider.level() != pool.level() || wider.hosts().size() > pool.hosts().size()) {
        Host other = policy.apply(wider.offers().draw(slowStartBits));
        host = isFull(other) ? host : other;
      }
    }
    return host;
  }

  Optional<Host> elsewhere(Predicate<Host> tried) {
    return overflow.stream()
        .map(pool -> pool.hosts().stream().filter(tried.negate()).toList())
        .filter(others -> !others.isEmpty())
        .findFirst()
        .map(others -> others.get(context.random().nextInt(others.size())));
  }

  private boolean isFull(Host host) {
    return host.active() >= cluster.routing().spillAt().most();
  }

  /** Rebuilds the pools from the current health of the hosts. */
  void refresh() {
    earlierLists = lists;
    lists = new HashMap<>();
    pools = new WeightedChoice<>();
    overflow.clear();
    List<PriorityLoad> loads =
        PriorityLoad.of(
            levels.stream().map(this::countHosts).toList(),
            cluster.routing().overprovisioning(),
            cluster.health().mayPanic() ? cluster.health().panicThreshold() : Share.NONE);
    for (int level = 0; level < levels.size(); level++) {
      PriorityLoad load = loads.get(level);
      if (load.panics() != panicking.get(level)) {
        panicking.flip(level);
        context.report(new Panic(level, load.panics()));
      }
      offer(level, load);
    }
  }

  private HostCounts countHosts(List<Host> level) {
    return new HostCounts(
        level.size(),
        (int) level.stream().filter(health::isAvailable).count(),
        (int) level.stream().filter(this::staysOutInPanic).count());
  }

  private boolean staysOutInPanic(Host host) {
    return health.is(host, Reason.DRAINING) || health.is(host, Reason.UNAVAILABLE);
  }

  private void offer(int level, PriorityLoad load) {
    List<Host> usable =
        levels.get(level).stream()
            .filter(host -> load.panics() ? !staysOutInPanic(host) : health.isAvailable(host))
            .toList();
    // A level in panic with no load has no healthy host, so it gets no retries or spillover either.
    if (usable.isEmpty() || (load.panics() && load.percent() == 0)) {
      return;
    }
    Pool whole = pool(level, usable);
    overflow.add(whole);
    RoutingSettings routing = cluster.routing();
    if (!routing.zoneAware() || load.panics() || usable.size() < routing.zoneMinHosts()) {
      pools.add(whole, load.percent());
      return;
    }
    ZoneAwareRouting zones =
        new ZoneAwareRouting(
            context.topology(), context.self(), callers.healthy(), levels.get(level));
    for (ZoneAwareRouting.Part part : zones.divide(usable)) {
      pools.add(pool(level, part.hosts()), load.percent() * part.share());
    }
  }

  private Pool pool(int level, List<Host> hosts) {
    // In panic mode, slow start would favour dead hosts over recovered ones.
    ToDoubleFunction<Host> factor = panicking.get(level) ? host -> 1 : health::slowStartFactor;
    WeightedChoice<List<Host>> offers = new WeightedChoice<>();
    double previousMin = 0;
    for (double min : hosts.stream().mapToDouble(factor).distinct().sorted().toArray()) {
      offers.add(
          intern(hosts.stream().filter(host -> factor.applyAsDouble(host) >= min).toList()),
          min - previousMin);
      previousMin = min;
    }
    // Key-based policies have no quota, because a key must keep its host.
    boolean hasQuota = !cluster.byKey();
    return new Pool(
        level, hosts, offers, hasQuota ? SlowStartQuota.shares(hosts, factor) : List.of());
  }

  private List<Host> intern(List<Host> hosts) {
    return lists.computeIfAbsent(
        hosts, any -> earlierLists.getOrDefault(hosts, List.copyOf(hosts)));
  }
}
