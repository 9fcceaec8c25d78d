package dev.faultline.protocols.services.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.fault.PodNames;
import dev.faultline.protocols.services.LostCallFact;
import dev.faultline.protocols.services.RunNoteFact.ReplicaStuck;
import dev.faultline.protocols.services.ServicesDiagnostics;
import dev.faultline.protocols.services.ServicesFact.HostNotReady;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.callgraph.Telemetry.PodPlaced;
import dev.faultline.protocols.services.callgraph.Telemetry.Restarted;
import dev.faultline.protocols.services.config.CallEdgeSettings;
import dev.faultline.protocols.services.config.ProcessSpec;
import dev.faultline.protocols.services.config.ServiceSpec;
import dev.faultline.protocols.services.metrics.AvailabilityTracker.Outage;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.plan.ResolvedService;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Names the defaults of the model on which the losses of a run depend, if real ones differ. */
public final class DefaultsNoteCollector implements DiagnosticCollector {

  /** The seconds that a real pod takes to start are a large part of a shorter outage. */
  private static final long SHORT_OUTAGE_NANOS = Duration.ofSeconds(10).toNanos();

  /** A container can restart this long before the API server hears that its pod is not ready. */
  private static final long STATUS_DELAY_NANOS = Duration.ofSeconds(1).toNanos();

  /** A cloud controller and the garbage collector of pods need about this long themselves. */
  private static final long NODE_DELETION_NANOS = Duration.ofMinutes(1).toNanos();

  /** The moment at which the crashed host of a pod was marked as not ready. */
  private record Marking(int service, long time) {}

  private final ResolvedCallGraph plan;
  private final long durationNanos;
  private final AvailabilityTracker availability;
  private final Map<NodeId, PodPlaced> pods = new LinkedHashMap<>();

  /** Never iterated. */
  private final Set<NodeId> crashed = new HashSet<>();

  /** Never iterated. */
  private final Set<Marking> markings = new HashSet<>();

  /** When a host of each service first crashed or was marked as not ready; never iterated. */
  private final Map<Integer, Long> lostHostAt = new HashMap<>();

  /** When each service got a new pod or container; never iterated. */
  private final Map<Integer, NavigableSet<Long>> starts = new HashMap<>();

  /** When a pod of each StatefulSet last got stuck on a dead host; never iterated. */
  private final Map<Integer, Long> stuckAt = new HashMap<>();

  private final long[] defaultTimeouts;
  private final long[] withoutConnection;
  private long notRetried;
  private long waitedForUnreachable;

  public DefaultsNoteCollector(
      ResolvedCallGraph plan, long durationNanos, AvailabilityTracker availability) {
    this.plan = plan;
    this.durationNanos = durationNanos;
    this.availability = availability;
    this.defaultTimeouts = new long[plan.graph().edges().size()];
    this.withoutConnection = new long[plan.graph().services().size()];
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(
        LostCallFact.class,
        ReplicaStuck.class,
        PodPlaced.class,
        Restarted.class,
        Crashed.class,
        HostNotReady.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (time >= durationNanos) {
      return;
    }
    switch (fact) {
      case LostCallFact.NotRetried call -> notRetried++;
      case LostCallFact.WaitedForOnePod(int service, boolean isAnyCutOff) ->
          waitedForUnreachable += isAnyCutOff || lostHostAt.containsKey(service) ? 1 : 0;
      case LostCallFact.DefaultTimeoutReached(int edge) -> defaultTimeouts[edge]++;
      case LostCallFact.ConnectionsExhausted(int service) -> withoutConnection[service]++;
      case ReplicaStuck(int service) -> stuckAt.put(service, time);
      case PodPlaced placed when placed.host().isEmpty() -> pods.remove(placed.pod());
      case PodPlaced placed -> {
        if (pods.put(placed.pod(), placed) == null) {
          serviceOf(placed).ifPresent(service -> startsOf(service).add(time));
        }
      }
      case Restarted restart -> startsOf(restart.service()).add(time);
      case Crashed crash when !pods.containsKey(node) -> {
        crashed.add(node);
        servicesOn(node).forEach(service -> lostHostAt.putIfAbsent(service, time));
      }
      case HostNotReady(NodeId host) -> marked(host, time);
      default -> {} // The crash of a container.
    }
  }

  private NavigableSet<Long> startsOf(int service) {
    return starts.computeIfAbsent(service, any -> new TreeSet<>());
  }

  private Optional<Integer> serviceOf(PodPlaced pod) {
    return PodNames.serviceOf(pod.pod().name()).map(name -> plan.service(name).index());
  }

  private List<Integer> servicesOn(NodeId host) {
    return pods.values().stream()
        .filter(pod -> pod.host().filter(host::equals).isPresent())
        .flatMap(pod -> serviceOf(pod).stream())
        .toList();
  }

  private void marked(NodeId host, long time) {
    for (int service : servicesOn(host)) {
      lostHostAt.putIfAbsent(service, time);
      if (crashed.contains(host)) {
        markings.add(new Marking(service, time));
      }
    }
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    if (!availability.hasLosses()) {
      return List.of();
    }
    List<Outage> outages = availability.outages(end);
    return Stream.of(
            ingressRetries().stream(),
            outages.stream().flatMap(outage -> nodeDeletion(outage).stream()).limit(1),
            startup(outages).stream(),
            plan.services().stream().flatMap(service -> connectionPool(service).stream()).limit(1),
            plan.edges().flatMap(edge -> defaultTimeout(edge).stream()).limit(1))
        .flatMap(each -> each)
        .toList();
  }

  private List<Diagnostic> ingressRetries() {
    List<Diagnostic> found = new ArrayList<>();
    if (availability.explainsLosses(notRetried)) {
      found.add(
          ServicesDiagnostics.INGRESS_RETRIES
              .of(
                  "the ingress did not retry refused or reset connections; ingress-nginx does by default, except for a POST or PATCH that it has sent, and loses less")
              .withSubject("retries")
              .withRemedy(
                  "to match it, set retries: { on: [timeout, refused, reset], host: any }"));
    }
    if (availability.explainsLosses(waitedForUnreachable)) {
      found.add(
          ServicesDiagnostics.INGRESS_RETRIES
              .of(
                  "the ingress waited for unreachable pods until its timeout; ingress-nginx tries another pod if it cannot connect in 5s, and loses less")
              .withSubject("attemptTimeout")
              .withRemedy("to match it, set retries and an attemptTimeout"));
    }
    return found;
  }

  private Optional<Diagnostic> nodeDeletion(Outage outage) {
    ResolvedService service = plan.service(outage.service());
    long toleration = service.spec().pod().tolerationSeconds();
    if (!availability.explainsLosses(List.of(outage), 0, 0)) {
      return Optional.empty();
    }
    long stuck = stuckAt.getOrDefault(outage.service(), -1L);
    if (stuck >= outage.from() && stuck <= outage.to()) {
      return Optional.of(
          ServicesDiagnostics.NODE_DELETION.of(
              "a pod of "
                  + service.name()
                  + " stays terminating, without a replacement, until its host returns; Kubernetes replaces it sooner if a cloud controller or an operator deletes the Node or the pod"));
    }
    if (markings.contains(new Marking(outage.service(), outage.from()))
        && service.spec().statefulSet().isEmpty()
        && Math.min(outage.nanos(), Duration.ofSeconds(toleration).toNanos())
            > NODE_DELETION_NANOS) {
      return Optional.of(
          ServicesDiagnostics.NODE_DELETION.of(
              service.name()
                  + " gets no new pod for "
                  + toleration
                  + " s after its host is marked as not ready; if the real instance was terminated, a cloud controller deletes the Node, and the outage is shorter"));
    }
    return Optional.empty();
  }

  /** A brief outage is no news beside a long one, or beside greater losses of another cause. */
  private Optional<Diagnostic> startup(List<Outage> outages) {
    BitSet longDown = new BitSet();
    outages.stream()
        .filter(outage -> outage.nanos() >= SHORT_OUTAGE_NANOS)
        .forEach(outage -> longDown.set(outage.service()));
    List<Outage> brief =
        outages.stream()
            .filter(outage -> !longDown.get(outage.service()) && endsWithInstantStart(outage))
            .toList();
    long lag = plan.config().cluster().endpointPropagation().longest().toNanos();
    return brief.stream()
        .findFirst()
        .filter(any -> availability.explainsLosses(brief, STATUS_DELAY_NANOS, lag))
        .map(outage ->
            ServicesDiagnostics.STARTUP_TIME.of(
                plan.service(outage.service()).name()
                    + " had no ready pod only briefly, since its startupTime is 0s; a real pod takes seconds to start, so the outage is longer"));
  }

  /** A pod that only passes its readiness probe again has not started anew. */
  private boolean endsWithInstantStart(Outage outage) {
    ProcessSpec process = plan.service(outage.service()).spec().process();
    Long start = startsOf(outage.service()).floor(outage.to());
    return outage.isOver()
        && lostHostAt.getOrDefault(outage.service(), Long.MAX_VALUE) > outage.to()
        && start != null
        && start > Math.max(0, outage.from() - STATUS_DELAY_NANOS)
        && process.onStart().isEmpty()
        && process.startupTime().equals(ProcessSpec.DEFAULT.startupTime());
  }

  private Optional<Diagnostic> connectionPool(ResolvedService database) {
    return Optional.of(database.name())
        .filter(any -> availability.explainsLosses(withoutConnection[database.index()]))
        .map(name ->
            ServicesDiagnostics.CONNECTION_POOL.of(
                "calls failed at once when "
                    + name
                    + " had no connection left; a pool such as HikariCP waits for one of its own, so fewer would fail in pods that have some"));
  }

  /** An edge with a mesh gets a warning before the run. */
  private Optional<Diagnostic> defaultTimeout(ResolvedCallEdge edge) {
    long calls = edge.backends().stream().mapToLong(each -> defaultTimeouts[each.edge()]).sum();
    if (calls == 0 || edge.settings().mesh().isPresent()) {
      return Optional.empty();
    }
    return withoutDefaultTimeout(edge, calls)
        .map(effect ->
            ServicesDiagnostics.DEFAULT_TIMEOUT
                .of(
                    "calls from "
                        + edge.caller()
                        + " to "
                        + edge.name()
                        + " gave up at their timeout of "
                        + Durations.format(CallEdgeSettings.DEFAULT.timeout())
                        + "; "
                        + effect)
                .withSubject(edge.path() + ".timeout"));
  }

  /**
   * The timeout matters if a user would have waited longer, or if the calls that it ended could
   * have held all threads of their caller.
   */
  private Optional<String> withoutDefaultTimeout(ResolvedCallEdge edge, long calls) {
    if (edge.caller().equals(CallGraph.INGRESS)) {
      return Optional.of("ingress-nginx waits 60s for each attempt by default, so it can lose less")
          .filter(any -> availability.explainsLosses(calls - waitedForUnreachable));
    }
    long usual = CallEdgeSettings.DEFAULT.timeout().toNanos();
    if (availability.explainsLosses(calls)
        && plan.routes().stream().anyMatch(route -> route.timeoutNanos() > usual)) {
      return Optional.of(
          "many real clients have none, so slow calls would succeed, and hung ones keep their threads");
    }
    ServiceSpec caller = plan.service(edge.caller()).spec();
    return Optional.of("many real clients have none, and would run out of threads and lose more")
        .filter(any -> calls >= (long) caller.replicas() * caller.process().threads().most());
  }
}
