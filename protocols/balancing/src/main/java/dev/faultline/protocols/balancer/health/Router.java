package dev.faultline.protocols.balancer.health;

import dev.faultline.network.Topology;
import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.health.HealthFact.Panic;
import dev.faultline.protocols.balancer.health.HostHealth.Reason;
import dev.faultline.protocols.balancer.health.PriorityLoad.Census;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.values.Hash;
import dev.faultline.values.Semantics;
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
 * Decides which hosts a policy is offered: a level, a zone in it, and those of its hosts that are
 * warm enough. The chances are worked out when health has changed, so a request only draws.
 */
final class Router {
  private final Context<?> context;
  private final Cluster cluster;
  private final HostHealth health;
  private final List<List<Host>> levels;
  private final Callers callers;
  private final int[] levelOfHost;
  private final WarmUpQuota quota;
  private final BitSet panicking = new BitSet();

  private Lottery<Pool> pools = new Lottery<>();

  /** The whole of each level that has hosts to offer, in their order. */
  private final List<Pool> overflow = new ArrayList<>();

  // Policies keep tables by the identity of a list. Looked up, never iterated.
  private Map<List<Host>, List<Host>> lists = new HashMap<>();
  private Map<List<Host>, List<Host>> earlierLists = new HashMap<>();

  /** A level or a zone of it. A host in slow start is in as many of its offers as it is warm. */
  private record Pool(
      int level, List<Host> hosts, Lottery<List<Host>> offers, List<WarmUpQuota.Share> limited) {}

  private record Rank(int priority, boolean remote, Duration distance, String region) {
    static final Comparator<Rank> ORDER =
        Comparator.comparingInt(Rank::priority)
            .thenComparing(Rank::remote)
            .thenComparing(Rank::distance)
            .thenComparing(Rank::region);
  }

  Router(
      Context<?> context, Cluster cluster, List<Host> hosts, HostHealth health, Callers callers) {
    this.context = context;
    this.cluster = cluster;
    this.health = health;
    SortedMap<Rank, List<Host>> ranked = new TreeMap<>(Rank.ORDER);
    hosts.forEach(host -> ranked.computeIfAbsent(rank(host), any -> new ArrayList<>()).add(host));
    this.levels = List.copyOf(ranked.values());
    this.callers = callers;
    this.quota = new WarmUpQuota(hosts.size());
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
    long warmthBits = Hash.mix(bits);
    Host host = policy.apply(pool.offers().draw(warmthBits));
    if (!pool.limited().isEmpty() && !quota.admits(pool.limited(), host)) {
      host = policy.apply(pool.offers().last());
    }
    for (int i = 0; isFull(host) && i < overflow.size(); i++) {
      Pool wider = overflow.get(i);
      if (wider.level() != pool.level() || wider.hosts().size() > pool.hosts().size()) {
        Host other = policy.apply(wider.offers().draw(warmthBits));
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

  /** Takes up the present health of the hosts. */
  void refresh() {
    earlierLists = lists;
    lists = new HashMap<>();
    pools = new Lottery<>();
    overflow.clear();
    List<PriorityLoad> loads =
        PriorityLoad.of(
            levels.stream().map(this::census).toList(),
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

  private Census census(List<Host> level) {
    return new Census(
        level.size(),
        (int) level.stream().filter(health::isIn).count(),
        (int) level.stream().filter(this::staysOutInPanic).count());
  }

  private boolean staysOutInPanic(Host host) {
    return health.is(host, Reason.DRAINING) || health.is(host, Reason.UNAVAILABLE);
  }

  private void offer(int level, PriorityLoad load) {
    List<Host> usable =
        levels.get(level).stream()
            .filter(host -> load.panics() ? !staysOutInPanic(host) : health.isIn(host))
            .toList();
    // A level in panic without a share has no healthy host: no place for a retry or a spill either.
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
    Zones zones =
        new Zones(context.topology(), context.self(), callers.healthy(), levels.get(level));
    for (Zones.Part part : zones.divide(usable)) {
      pools.add(pool(level, part.hosts()), load.percent() * part.share());
    }
  }

  private Pool pool(int level, List<Host> hosts) {
    // In panic, slow start would favour the dead over those who have just come back.
    ToDoubleFunction<Host> warmth = panicking.get(level) ? host -> 1 : health::warmth;
    Lottery<List<Host>> offers = new Lottery<>();
    double colder = 0;
    for (double least : hosts.stream().mapToDouble(warmth).distinct().sorted().toArray()) {
      offers.add(
          intern(hosts.stream().filter(host -> warmth.applyAsDouble(host) >= least).toList()),
          least - colder);
      colder = least;
    }
    // A key keeps its host, so policies that go by keys have no quota.
    boolean hasQuota = !cluster.byKey() && context.semantics().isAtLeast(Semantics.V2);
    return new Pool(level, hosts, offers, hasQuota ? WarmUpQuota.shares(hosts, warmth) : List.of());
  }

  private List<Host> intern(List<Host> hosts) {
    return lists.computeIfAbsent(
        hosts, any -> earlierLists.getOrDefault(hosts, List.copyOf(hosts)));
  }
}
