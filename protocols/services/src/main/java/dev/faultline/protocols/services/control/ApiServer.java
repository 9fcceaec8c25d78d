package dev.faultline.protocols.services.control;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.protocols.services.ApiObject;
import dev.faultline.protocols.services.ApiObject.HostState;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.Routing;
import dev.faultline.protocols.services.ApiObject.ServiceDeployment;
import dev.faultline.protocols.services.ApiObject.TrafficSplit;
import dev.faultline.protocols.services.ControlPlaneNodeIds;
import dev.faultline.protocols.services.KubernetesSafetyRules;
import dev.faultline.protocols.services.ServicesFact;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.Evict;
import dev.faultline.protocols.services.ServicesMessage.RenewLease;
import dev.faultline.protocols.services.ServicesMessage.Scope;
import dev.faultline.protocols.services.ServicesMessage.ShuttingDown;
import dev.faultline.protocols.services.ServicesMessage.Watch;
import dev.faultline.protocols.services.ServicesMessage.WatchEvents;
import dev.faultline.protocols.services.ServicesMessage.Write;
import dev.faultline.protocols.services.config.DisruptionBudget;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.protocols.services.watch.ClusterState;
import dev.faultline.protocols.services.watch.InitialClusterState;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Stores the objects durably, and sends their changes to watchers once they are durable. */
public final class ApiServer extends DurableServer<ServicesMessage, ApiServer.Stored> {

  private static final int COMPACT_EVERY = 10_000;

  private final ResolvedCallGraph plan;
  private final KubernetesSafetyRules rules;
  private final ClusterState state;
  private final ApiObjectChangeReporter reporter;

  /** The latest version of every object, including deleted pods; never iterated. */
  private final Map<NodeId, Stored> objects = new HashMap<>();

  /** The objects that have changed, by the revision of their latest change. */
  private final NavigableMap<Long, Stored> byRevision = new TreeMap<>();

  private final SequencedMap<NodeId, Watcher> watchers = new LinkedHashMap<>();
  private final Timer flush;
  private long revision;

  /**
   * One version of an object. Each gets a revision of its own.
   *
   * @param routingRevision when a pod's place among the endpoints, or a traffic split, last changed
   * @param healthyUntil the latest revision that changed a pod which was healthy before it
   */
  record Stored(long revision, long routingRevision, long healthyUntil, ApiObject object) {}

  private static final class Watcher {
    private final Scope scope;

    /** The revision of the last events that it was sent. */
    private long sent;

    /** The revision up to which no further change concerns it. */
    private long scanned;

    Watcher(Scope scope, long after) {
      this.scope = scope;
      this.sent = after;
      this.scanned = after;
    }
  }

  private record View(long revision, int watchers) {}

  public ApiServer(
      Context<ServicesMessage> context,
      ResolvedCallGraph plan,
      InitialClusterState initial,
      KubernetesSafetyRules rules) {
    super(context, COMPACT_EVERY);
    this.plan = plan;
    this.rules = rules;
    this.state = new ClusterState(initial.objects());
    this.reporter = new ApiObjectChangeReporter(context, plan, state);
    this.flush = context.timer("watch", this::flush);
    initial.objects().forEach(object -> objects.put(object.name(), new Stored(0, 0, 0, object)));
  }

  @Override
  protected void recovered() {
    reporter.reportReplicas(IntStream.range(0, plan.services().size()));
  }

  @Override
  protected void handle(NodeId from, ServicesMessage message) {
    switch (message) {
      case Watch watch -> onWatch(from, watch);
      case Write write -> onWrite(write);
      case Evict evict -> onEvict(evict.pod());
      case ShuttingDown(NodeId host) -> onShuttingDown(host);
      case RenewLease lease -> context.send(ControlPlaneNodeIds.CONTROLLER_MANAGER, lease);
      default -> {} // No other message is sent to the API server.
    }
  }

  private void onWatch(NodeId from, Watch watch) {
    Watcher known = watchers.get(from);
    if (known != null && known.sent == watch.after() && flush.isRunning()) {
      // It has missed nothing, and must not see the pending changes before their delay is over.
      context.send(from, new WatchEvents(known.sent, known.sent, List.of()));
      return;
    }
    Watcher watcher = new Watcher(watch.scope(), watch.after());
    watchers.put(from, watcher);
    send(from, watcher, changesFor(from, watcher));
  }

  private void onWrite(Write write) {
    for (ApiObject object : write.objects()) {
      Stored stored = objects.get(object.name());
      if (stored != null && stored.revision() > write.observed()) {
        return;
      }
    }
    if (write.objects().getFirst() instanceof ServiceDeployment next) {
      reporter.reportRolloutStep(
          next, write.objects(), () -> podsLostAfter(write.observed(), next.service()));
    }
    store(write.objects());
  }

  /** Counts the pods of a service that were healthy at or after a revision, but are not now. */
  private int podsLostAfter(long observed, int service) {
    return (int)
        byRevision.tailMap(observed, false).values().stream()
            .filter(stored -> stored.healthyUntil() > observed)
            .filter(stored ->
                stored.object() instanceof Pod pod && pod.service() == service && !pod.isHealthy())
            .count();
  }

  private void onEvict(NodeId name) {
    Stored stored = objects.get(name);
    if (stored != null && stored.object() instanceof Pod pod && pod.isActive() && mayEvict(pod)) {
      store(List.of(pod.terminating()));
      if (pod.isHealthy()) {
        ServiceDeployment deployment = state.deployment(pod.service());
        int ready = state.healthyPods(pod.service());
        context.report(
            new ServicesFact.PodEvicted(name, deployment.name(), deployment.replicas(), ready));
      }
    }
  }

  private boolean mayEvict(Pod pod) {
    Optional<DisruptionBudget> budget = plan.service(pod.service()).spec().disruptionBudget();
    if (budget.isEmpty() || !pod.status().isRunning()) {
      return true;
    }
    int replicas = state.deployment(pod.service()).replicas();
    long healthy = state.pods(pod.service()).stream().filter(rules::countsForBudget).count();
    return budget.get().allowsEviction(pod.isHealthy(), healthy, replicas);
  }

  /** The host is not ready before its pods are replaced, so it does not get the replacements. */
  private void onShuttingDown(NodeId name) {
    HostState host = state.host(name);
    List<ApiObject> changes = new ArrayList<>();
    if (host.isReady()) {
      changes.add(host.withReady(false));
    }
    state
        .pods()
        .filter(pod -> pod.isActive() && pod.isOn(name))
        .forEach(pod -> changes.add(pod.terminating()));
    store(changes);
  }

  private void store(List<ApiObject> changed) {
    for (ApiObject written : changed) {
      ApiObject object =
          written instanceof Pod pod && isForceDeleted(pod) ? pod.deleted() : written;
      Optional<Stored> before = Optional.ofNullable(objects.get(object.name()));
      long next = revision + 1;
      boolean reroutes =
          routing(object) != before.map(old -> routing(old.object())).orElse(Routing.NONE)
              || !split(object).equals(before.flatMap(old -> split(old.object())));
      long routingRevision = reroutes ? next : before.map(Stored::routingRevision).orElse(0L);
      long healthyUntil =
          before
              .map(old ->
                  old.object() instanceof Pod pod && pod.isHealthy() ? next : old.healthyUntil())
              .orElse(0L);
      log.append(new Stored(next, routingRevision, healthyUntil, object));
      before.ifPresent(old -> reporter.reportChange(old.object(), object, next));
    }
    reporter.reportReplicas(changed.stream().flatMapToInt(ApiServer::serviceOf).distinct());
    if (!flush.isRunning()) {
      flush.restart(plan.config().cluster().watchDelay());
    }
  }

  /** With a grace period of 0, a deletion does not wait for the kubelet. */
  private boolean isForceDeleted(Pod pod) {
    return !pod.isActive() && plan.deletesPodsAtOnce(pod.service());
  }

  private static Routing routing(ApiObject object) {
    return object instanceof Pod pod ? pod.routing() : Routing.NONE;
  }

  private static Optional<TrafficSplit> split(ApiObject object) {
    return object instanceof ServiceDeployment deployment
        ? deployment.status().trafficSplit()
        : Optional.empty();
  }

  static IntStream serviceOf(ApiObject object) {
    return switch (object) {
      case Pod pod -> IntStream.of(pod.service());
      case ServiceDeployment deployment -> IntStream.of(deployment.service());
      case HostState host -> IntStream.empty();
    };
  }

  private void flush() {
    watchers.forEach((node, watcher) -> {
      List<ApiObject> changes = changesFor(node, watcher);
      if (!changes.isEmpty()) {
        send(node, watcher, changes);
      }
    });
  }

  private List<ApiObject> changesFor(NodeId node, Watcher watcher) {
    List<ApiObject> changes = new ArrayList<>();
    for (Stored stored : byRevision.tailMap(watcher.scanned, false).values()) {
      if (watcher.scope == Scope.ALL
          || stored.routingRevision() > watcher.scanned
          || (stored.object() instanceof Pod pod && pod.isOn(node))) {
        changes.add(stored.object());
      }
    }
    watcher.scanned = revision;
    return changes;
  }

  private void send(NodeId node, Watcher watcher, List<ApiObject> changes) {
    WatchEvents events = new WatchEvents(watcher.sent, revision, changes);
    watcher.sent = revision;
    log.whenDurable(() -> context.send(node, events));
  }

  @Override
  protected void apply(Stored change) {
    Stored before = objects.put(change.object().name(), change);
    if (before != null) {
      byRevision.remove(before.revision());
    }
    byRevision.put(change.revision(), change);
    revision = change.revision();
    state.put(change.object());
  }

  @Override
  protected List<Stored> snapshot() {
    return List.copyOf(byRevision.values());
  }

  @Override
  public Record view() {
    return new View(revision, watchers.size());
  }
}
