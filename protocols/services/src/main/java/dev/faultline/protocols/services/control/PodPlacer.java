package dev.faultline.protocols.services.control;

import dev.faultline.network.Locality;
import dev.faultline.protocols.services.ApiObject.HostState;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.Replica;
import dev.faultline.protocols.services.config.AntiAffinityTerm;
import dev.faultline.protocols.services.config.ClusterSpec;
import dev.faultline.protocols.services.config.PodSpec;
import dev.faultline.protocols.services.config.Resources;
import dev.faultline.protocols.services.config.SpreadConstraint;
import dev.faultline.protocols.services.config.SpreadConstraint.WhenUnsatisfiable;
import dev.faultline.protocols.services.config.StatefulSetSpec;
import dev.faultline.protocols.services.config.TopologyKey;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.plan.ResolvedService;
import dev.faultline.protocols.services.watch.ClusterState;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Chooses hosts for pods as the default scheduler profile does: it filters by resources, volumes,
 * anti-affinity and required spreading, and scores by spreading and least allocation.
 */
public final class PodPlacer {

  /** The scheduler's constraints for pods that declare none; they select one ReplicaSet. */
  private static final List<SpreadConstraint> DEFAULT_CONSTRAINTS =
      List.of(
          new SpreadConstraint(3, TopologyKey.HOSTNAME, WhenUnsatisfiable.SCHEDULE_ANYWAY),
          new SpreadConstraint(5, TopologyKey.ZONE, WhenUnsatisfiable.SCHEDULE_ANYWAY));

  private static final int MAX_SCORE = 100;
  private static final int SPREAD_WEIGHT = 2;

  // What the score assumes for a pod that requests nothing.
  private static final long DEFAULT_MILLICORES = 100;
  private static final long DEFAULT_BYTES = 200L << 20;

  private final ResolvedCallGraph plan;
  private final ClusterSpec cluster;
  private final SequencedMap<NodeId, Slot> hosts = new LinkedHashMap<>();
  private final List<List<Pod>> placed = new ArrayList<>();
  private final int zones;

  /** For each service, those whose pods it must stay away from, by its own rules or by theirs. */
  private final List<List<Conflict>> conflicts = new ArrayList<>();

  private record Conflict(int service, TopologyKey key) {}

  /** What a pod reserves, and what the score assumes that it does. */
  private record Demand(long millicores, long bytes, long scoredMillicores, long scoredBytes) {
    static Demand of(Resources resources) {
      long millicores = resources.cpuRequest();
      long bytes = resources.memoryRequest();
      return new Demand(
          millicores,
          bytes,
          millicores == 0 ? DEFAULT_MILLICORES : millicores,
          bytes == 0 ? DEFAULT_BYTES : bytes);
    }
  }

  /** A host, with what its pods have reserved. */
  private static final class Slot {
    private final HostState host;
    private final int index;
    private final int zone;
    private boolean isPresent;
    private int pods;
    private long millicores;
    private long bytes;
    private long scoredMillicores;
    private long scoredBytes;

    Slot(HostState host, int index, int zone) {
      this.host = host;
      this.index = index;
      this.zone = zone;
      this.isPresent = host.isPresent();
    }

    /** A host that has only joined in this placer's plan is assumed to be ready. */
    boolean isSchedulable() {
      return isPresent && (host.isPresent() ? host.isSchedulable() : !host.isCordoned());
    }

    int domain(TopologyKey key) {
      return key == TopologyKey.ZONE ? zone : index;
    }
  }

  /** Creates a placer that knows the pods which are bound in a state of the cluster. */
  PodPlacer(ResolvedCallGraph plan, ClusterState state, Function<NodeId, Locality> localities) {
    this(plan, state, localities, pod -> true);
  }

  /** Creates a placer that knows only some of the bound pods. */
  PodPlacer(
      ResolvedCallGraph plan,
      ClusterState state,
      Function<NodeId, Locality> localities,
      Predicate<Pod> counted) {
    this.plan = plan;
    this.cluster = plan.config().cluster();
    Map<String, Integer> zoneIndexes = new HashMap<>();
    for (HostState host : state.hosts()) {
      int zone =
          zoneIndexes.computeIfAbsent(
              zoneOf(localities.apply(host.name())), name -> zoneIndexes.size());
      hosts.put(host.name(), new Slot(host, hosts.size(), zone));
    }
    this.zones = zoneIndexes.size();
    plan.services().forEach(service -> placed.add(new ArrayList<>()));
    plan.services().forEach(service -> conflicts.add(new ArrayList<>()));
    plan.services().forEach(this::addConflicts);
    state.pods().filter(pod -> pod.host().isPresent()).filter(counted).forEach(this::reserve);
  }

  /** InterPodAffinity also enforces the anti-affinity of the pods that are already there. */
  private void addConflicts(ResolvedService service) {
    PodSpec spec = service.spec().pod();
    List<Conflict> own = conflicts.get(service.index());
    spec.podAntiAffinity().ifPresent(key -> own.add(new Conflict(service.index(), key)));
    for (AntiAffinityTerm term : spec.podAntiAffinityTerms()) {
      for (String name : term.services()) {
        int other = plan.service(name).index();
        own.add(new Conflict(other, term.topologyKey()));
        conflicts.get(other).add(new Conflict(service.index(), term.topologyKey()));
      }
    }
  }

  /** A cluster that has regions but no zones has one zone in each region. */
  public static String zoneOf(Locality locality) {
    return locality.zone().isEmpty() ? locality.region() : locality.zone();
  }

  /** Plans with or without a host. */
  void setPresent(NodeId host, boolean isPresent) {
    slot(host).isPresent = isPresent;
  }

  boolean isPresent(NodeId host) {
    return slot(host).isPresent;
  }

  /**
   * Adds a host for a pod that fits on no other, and binds the pod; empty if no new host would
   * help. It prefers the zone with the fewest hosts, as {@code --balance-similar-node-groups} does.
   */
  Optional<Pod> placeOnNewHost(Pod pod, Predicate<NodeId> isAvailable) {
    int[] sizes = new int[zones];
    SequencedMap<Integer, Slot> firstOfZone = new LinkedHashMap<>();
    for (Slot slot : hosts.values()) {
      if (slot.isPresent) {
        sizes[slot.zone]++;
      } else if (!slot.host.isCordoned() && isAvailable.test(slot.host.name())) {
        firstOfZone.putIfAbsent(slot.zone, slot);
      }
    }
    for (Slot slot :
        firstOfZone.values().stream()
            .sorted(Comparator.comparingInt(each -> sizes[each.zone]))
            .toList()) {
      slot.isPresent = true;
      Optional<Pod> bound = place(pod);
      if (bound.isPresent()) {
        return bound;
      }
      slot.isPresent = false;
    }
    return Optional.empty();
  }

  /** Binds a pod to the best host and reserves its resources; empty if no host is feasible. */
  Optional<Pod> place(Pod pod) {
    PodSpec spec = plan.service(pod.service()).spec().pod();
    Demand demand = Demand.of(spec.resources());
    List<Slot> feasible = new ArrayList<>(hosts.values());
    feasible.removeIf(slot -> !slot.isSchedulable() || !fits(slot, demand));
    removeBeyondVolume(feasible, pod);
    for (Conflict conflict : conflicts.get(pod.service())) {
      int[] counts = count(conflict.service(), conflict.key(), other -> true);
      feasible.removeIf(slot -> counts[slot.domain(conflict.key())] > 0);
    }
    spec.topologySpreadConstraints().stream()
        .filter(SpreadConstraint::isRequired)
        .forEach(constraint -> removeSkewed(feasible, pod, constraint));
    Optional<Pod> bound =
        best(feasible, pod, spec, demand).map(slot -> pod.boundTo(slot.host.name()));
    bound.ifPresent(this::reserve);
    return bound;
  }

  /** VolumeBinding: a volume that exists can be attached only in its zone, or on its host. */
  private void removeBeyondVolume(List<Slot> feasible, Pod pod) {
    Optional<Slot> origin = pod.replica().flatMap(Replica::volumeHost).map(this::slot);
    plan.service(pod.service())
        .spec()
        .statefulSet()
        .flatMap(StatefulSetSpec::volumeDomain)
        .ifPresent(key ->
            origin.ifPresent(
                home -> feasible.removeIf(slot -> slot.domain(key) != home.domain(key))));
  }

  private boolean fits(Slot slot, Demand demand) {
    return slot.pods < cluster.maxPods()
        && slot.millicores + demand.millicores() <= 1000L * cluster.hostCpu()
        && slot.bytes + demand.bytes() <= cluster.hostMemory().bytes();
  }

  /** Dead and cordoned hosts still count as domains: {@code nodeTaintsPolicy} is Ignore. */
  private void removeSkewed(List<Slot> feasible, Pod pod, SpreadConstraint constraint) {
    TopologyKey key = constraint.topologyKey();
    int[] counts = count(pod.service(), key, Pod::isActive);
    int min =
        hosts.values().stream()
            .filter(slot -> slot.isPresent)
            .mapToInt(slot -> counts[slot.domain(key)])
            .min()
            .orElse(0);
    feasible.removeIf(slot -> counts[slot.domain(key)] + 1 - min > constraint.maxSkew());
  }

  /** Counts the selected pods of a service in each domain. */
  private int[] count(int service, TopologyKey key, Predicate<Pod> selector) {
    int[] counts = new int[key == TopologyKey.ZONE ? zones : hosts.size()];
    for (Pod other : placed.get(service)) {
      if (selector.test(other)) {
        counts[slotOf(other).domain(key)]++;
      }
    }
    return counts;
  }

  /** Breaks ties by a hash of the names, where the real scheduler picks at random. */
  private Optional<Slot> best(List<Slot> feasible, Pod pod, PodSpec spec, Demand demand) {
    long[] crowding = crowding(feasible, pod, spec);
    long min = LongStream.of(crowding).min().orElse(0);
    long max = LongStream.of(crowding).max().orElse(0);
    Slot best = null;
    long bestRank = -1;
    for (int i = 0; i < crowding.length; i++) {
      Slot slot = feasible.get(i);
      long spread = max == 0 ? MAX_SCORE : MAX_SCORE * (max + min - crowding[i]) / max;
      long score = SPREAD_WEIGHT * spread + leastAllocated(slot, demand);
      long rank = (score << 32) | (Hash.combine(pod.name().key(), slot.host.name().key()) >>> 32);
      if (rank > bestRank) {
        best = slot;
        bestRank = rank;
      }
    }
    return Optional.ofNullable(best);
  }

  /** The raw score of PodTopologySpread for each feasible host; lower is better. */
  private long[] crowding(List<Slot> feasible, Pod pod, PodSpec spec) {
    boolean isDefault = spec.topologySpreadConstraints().isEmpty();
    Predicate<Pod> selector =
        other -> other.isActive() && (!isDefault || other.template().equals(pod.template()));
    double[] sums = new double[feasible.size()];
    for (SpreadConstraint each :
        isDefault ? DEFAULT_CONSTRAINTS : spec.topologySpreadConstraints()) {
      if (!each.isRequired()) {
        TopologyKey key = each.topologyKey();
        int[] counts = count(pod.service(), key, selector);
        BitSet domains = new BitSet();
        feasible.forEach(slot -> domains.set(slot.domain(key)));
        double weight = StrictMath.log(domains.cardinality() + 2);
        for (int i = 0; i < sums.length; i++) {
          sums[i] += counts[feasible.get(i).domain(key)] * weight + each.maxSkew() - 1;
        }
      }
    }
    return Arrays.stream(sums).mapToLong(Math::round).toArray();
  }

  private long leastAllocated(Slot slot, Demand demand) {
    return (freeScore(slot.scoredMillicores + demand.scoredMillicores(), 1000L * cluster.hostCpu())
            + freeScore(slot.scoredBytes + demand.scoredBytes(), cluster.hostMemory().bytes()))
        / 2;
  }

  private static long freeScore(long requested, long capacity) {
    return Math.max(0, capacity - requested) * MAX_SCORE / capacity;
  }

  /** A terminating pod keeps its resources until it is deleted. */
  private void reserve(Pod pod) {
    Slot slot = slotOf(pod);
    Demand demand = Demand.of(plan.service(pod.service()).spec().pod().resources());
    slot.pods++;
    slot.millicores += demand.millicores();
    slot.bytes += demand.bytes();
    slot.scoredMillicores += demand.scoredMillicores();
    slot.scoredBytes += demand.scoredBytes();
    placed.get(pod.service()).add(pod);
  }

  private Slot slotOf(Pod pod) {
    return slot(pod.host().orElseThrow());
  }

  private Slot slot(NodeId host) {
    return Objects.requireNonNull(hosts.get(host));
  }
}
