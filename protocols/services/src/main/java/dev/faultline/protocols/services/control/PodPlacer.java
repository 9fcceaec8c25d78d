package dev.faultline.protocols.services.control;

import dev.faultline.network.Locality;
import dev.faultline.protocols.services.ApiObject;
import dev.faultline.protocols.services.ApiObject.DeploymentStatus;
import dev.faultline.protocols.services.ApiObject.HostState;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.PodStatus;
import dev.faultline.protocols.services.ApiObject.ReplicaSet;
import dev.faultline.protocols.services.ApiObject.ServiceDeployment;
import dev.faultline.protocols.services.ApiObject.Template;
import dev.faultline.protocols.services.config.ClusterSpec;
import dev.faultline.protocols.services.config.PodSpec;
import dev.faultline.protocols.services.config.Resources;
import dev.faultline.protocols.services.config.SpreadConstraint;
import dev.faultline.protocols.services.config.SpreadConstraint.WhenUnsatisfiable;
import dev.faultline.protocols.services.config.TopologyKey;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.plan.ResolvedService;
import dev.faultline.protocols.services.watch.ClusterState;
import dev.faultline.protocols.services.watch.InitialClusterState;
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
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Chooses hosts for pods as the default scheduler profile does: it filters by resources,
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

  /** A host, with what its pods have reserved. */
  private static final class Slot {
    private final HostState host;
    private final int index;
    private final int zone;
    private int pods;
    private long millicores;
    private long bytes;
    private long scoredMillicores;
    private long scoredBytes;

    Slot(HostState host, int index, int zone) {
      this.host = host;
      this.index = index;
      this.zone = zone;
    }

    int domain(TopologyKey key) {
      return key == TopologyKey.ZONE ? zone : index;
    }
  }

  /** Creates a placer that knows the pods which are bound in a state of the cluster. */
  PodPlacer(ResolvedCallGraph plan, ClusterState state, Function<NodeId, Locality> localities) {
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
    state.pods().filter(pod -> pod.host().isPresent()).forEach(this::reserve);
  }

  /** A cluster that has regions but no zones has one zone in each region. */
  public static String zoneOf(Locality locality) {
    return locality.zone().isEmpty() ? locality.region() : locality.zone();
  }

  /** Returns the cluster at time 0; a pod that fits no host is left pending. */
  public static InitialClusterState initialState(
      ResolvedCallGraph plan, List<NodeId> hosts, Function<NodeId, Locality> localities) {
    List<ApiObject> objects = new ArrayList<>();
    List<Pod> pods = new ArrayList<>();
    for (ResolvedService service : plan.services()) {
      int replicas = service.spec().replicas();
      DeploymentStatus status =
          new DeploymentStatus(
              List.of(new ReplicaSet(Template.INITIAL, replicas)), replicas, replicas, 0);
      objects.add(
          new ServiceDeployment(service.id(), service.index(), replicas, Template.INITIAL, status));
      for (int number = 1; number <= replicas; number++) {
        Pod pod = DeploymentController.newPod(service, number, Template.INITIAL);
        pods.add(number == 1 ? pod.asStandby(false) : pod);
      }
    }
    hosts.forEach(host -> objects.add(new HostState(host, true, false)));
    PodPlacer placer = new PodPlacer(plan, new ClusterState(objects), localities);
    // Large pods first, so that small ones do not leave only gaps that are too small for them.
    pods.sort(
        Comparator.comparingLong((Pod pod) -> -placer.resources(pod).cpuRequest())
            .thenComparingLong(pod -> -placer.resources(pod).memoryRequest())
            .thenComparing(Pod::name));
    for (Pod pod : pods) {
      objects.add(placer.place(pod).map(bound -> bound.with(PodStatus.READY)).orElse(pod));
    }
    return InitialClusterState.of(objects, plan.services().size());
  }

  /** Binds a pod to the best host and reserves its resources; empty if no host is feasible. */
  Optional<Pod> place(Pod pod) {
    PodSpec spec = plan.service(pod.service()).spec().pod();
    List<Slot> feasible = new ArrayList<>(hosts.values());
    feasible.removeIf(slot -> !slot.host.isSchedulable() || !fits(slot, spec.resources()));
    spec.podAntiAffinity()
        .ifPresent(key -> {
          int[] counts = count(pod, key, other -> true);
          feasible.removeIf(slot -> counts[slot.domain(key)] > 0);
        });
    spec.topologySpreadConstraints().stream()
        .filter(SpreadConstraint::isRequired)
        .forEach(constraint -> removeSkewed(feasible, pod, constraint));
    Optional<Pod> bound = best(feasible, pod, spec).map(slot -> pod.boundTo(slot.host.name()));
    bound.ifPresent(this::reserve);
    return bound;
  }

  private boolean fits(Slot slot, Resources resources) {
    return slot.pods < cluster.maxPods()
        && slot.millicores + resources.cpuRequest() <= 1000L * cluster.hostCpu()
        && slot.bytes + resources.memoryRequest() <= cluster.hostMemory().bytes();
  }

  /** Dead and cordoned hosts still count as domains: {@code nodeTaintsPolicy} is Ignore. */
  private void removeSkewed(List<Slot> feasible, Pod pod, SpreadConstraint constraint) {
    TopologyKey key = constraint.topologyKey();
    int[] counts = count(pod, key, Pod::isActive);
    int min = IntStream.of(counts).min().orElse(0);
    feasible.removeIf(slot -> counts[slot.domain(key)] + 1 - min > constraint.maxSkew());
  }

  /** Counts the selected pods of a pod's service in each domain. */
  private int[] count(Pod pod, TopologyKey key, Predicate<Pod> selector) {
    int[] counts = new int[key == TopologyKey.ZONE ? zones : hosts.size()];
    for (Pod other : placed.get(pod.service())) {
      if (selector.test(other)) {
        counts[slotOf(other).domain(key)]++;
      }
    }
    return counts;
  }

  /** Breaks ties by a hash of the names, where the real scheduler picks at random. */
  private Optional<Slot> best(List<Slot> feasible, Pod pod, PodSpec spec) {
    long[] crowding = crowding(feasible, pod, spec);
    long min = LongStream.of(crowding).min().orElse(0);
    long max = LongStream.of(crowding).max().orElse(0);
    Slot best = null;
    long bestRank = -1;
    for (int i = 0; i < crowding.length; i++) {
      Slot slot = feasible.get(i);
      long spread = max == 0 ? MAX_SCORE : MAX_SCORE * (max + min - crowding[i]) / max;
      long score = SPREAD_WEIGHT * spread + leastAllocated(slot, spec.resources());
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
        int[] counts = count(pod, key, selector);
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

  private long leastAllocated(Slot slot, Resources resources) {
    return (freeScore(
                slot.scoredMillicores + scoredMillicores(resources), 1000L * cluster.hostCpu())
            + freeScore(slot.scoredBytes + scoredBytes(resources), cluster.hostMemory().bytes()))
        / 2;
  }

  private static long freeScore(long requested, long capacity) {
    return Math.max(0, capacity - requested) * MAX_SCORE / capacity;
  }

  private static long scoredMillicores(Resources resources) {
    return resources.cpuRequest() == 0 ? DEFAULT_MILLICORES : resources.cpuRequest();
  }

  private static long scoredBytes(Resources resources) {
    return resources.memoryRequest() == 0 ? DEFAULT_BYTES : resources.memoryRequest();
  }

  /** A terminating pod keeps its resources until it is deleted. */
  private void reserve(Pod pod) {
    Slot slot = slotOf(pod);
    Resources resources = resources(pod);
    slot.pods++;
    slot.millicores += resources.cpuRequest();
    slot.bytes += resources.memoryRequest();
    slot.scoredMillicores += scoredMillicores(resources);
    slot.scoredBytes += scoredBytes(resources);
    placed.get(pod.service()).add(pod);
  }

  private Resources resources(Pod pod) {
    return plan.service(pod.service()).spec().pod().resources();
  }

  private Slot slotOf(Pod pod) {
    return Objects.requireNonNull(hosts.get(pod.host().orElseThrow()));
  }
}
