package dev.faultline.protocols.services.watch;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.services.ApiObject;
import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.ApiObject.Routing;
import dev.faultline.protocols.services.ApiObject.ServiceDeployment;
import dev.faultline.protocols.services.ApiObject.TrafficSplit;
import dev.faultline.protocols.services.KubernetesSafetyRules;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.random.Sampler;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints by which one host or ingress routes, as kube-proxy programs them. A host's pods
 * read its table, as they do the rules in its kernel. Changes apply in order, each after the
 * propagation delay.
 */
public final class EndpointTable {

  private final Context<?> context;
  private final KubernetesSafetyRules rules;
  private final Sampler propagation;
  private final Timer timer;
  private final Deque<Update> pending = new ArrayDeque<>();
  private final InitialClusterState initial;
  private final EndpointCatalog catalog;

  // By service: the lists that have changed since time 0; never iterated.
  private final Map<Integer, List<NodeId>> ready = new HashMap<>();
  private final Map<Integer, List<NodeId>> terminating = new HashMap<>();

  /** By service; never iterated. */
  private final Map<Integer, TrafficSplit> splits = new HashMap<>();

  private final Duration registrationDelay;

  /** The ready pods that get no requests yet; null without a delay. */
  private final @Nullable TimerQueue<NodeId> registering;

  private long appliedRevision;
  private long version;

  private record Update(long dueNanos, long revision, List<ApiObject> objects, boolean isResync) {}

  public EndpointTable(
      Context<?> context,
      ResolvedCallGraph plan,
      InitialClusterState initial,
      KubernetesSafetyRules rules,
      Duration registrationDelay) {
    this.context = context;
    this.registrationDelay = registrationDelay;
    this.registering =
        registrationDelay.isZero()
            ? null
            : new TimerQueue<>(context, "registration", this::register);
    this.rules = rules;
    this.initial = initial;
    this.propagation = plan.config().cluster().endpointPropagation().sampler();
    this.timer = context.timer("endpoints", this::applyDue);
    this.catalog = EndpointCatalog.of(context, initial);
  }

  /**
   * Takes the changes of a watch.
   *
   * @param isResync whether they bring a restarted node up to date, which then routes by them at
   *     once
   */
  public void changed(List<ApiObject> objects, long revision, boolean isResync) {
    if (objects.isEmpty()) {
      return;
    }
    long delay = isResync ? 0 : propagation.sample(context.random().nextLong());
    pending.add(new Update(context.nanoTime() + delay, revision, objects, isResync));
    applyDue();
  }

  private void applyDue() {
    long now = context.nanoTime();
    while (!pending.isEmpty() && pending.getFirst().dueNanos() <= now) {
      Update update = pending.removeFirst();
      update.objects().forEach(object -> apply(object, update.isResync()));
      version++;
      appliedRevision = update.revision();
    }
    if (!pending.isEmpty()) {
      timer.restart(pending.getFirst().dueNanos() - now);
    }
  }

  private void apply(ApiObject object, boolean isResync) {
    if (object instanceof Pod pod) {
      Routing routing = rules.routing(pod);
      if (routing != Routing.NONE) {
        catalog.add(pod);
      }
      if (registering == null) {
        setReady(pod, routing == Routing.READY);
      } else if (routing != Routing.READY || isResync) {
        registering.cancel(pod.name());
        setReady(pod, routing == Routing.READY);
      } else if (!registering.isSet(pod.name())
          && Collections.binarySearch(ready(pod.service()), pod.name()) < 0) {
        registering.set(pod.name(), registrationDelay);
      }
      terminating.put(
          pod.service(),
          catalog.with(terminating(pod.service()), pod.name(), routing == Routing.TERMINATING));
    } else if (object instanceof ServiceDeployment deployment) {
      splits.compute(
          deployment.service(),
          (service, before) -> deployment.status().trafficSplit().orElse(null));
    }
  }

  private void register(NodeId name) {
    setReady(catalog.pod(name), true);
    version++;
  }

  private void setReady(Pod pod, boolean isReady) {
    ready.put(pod.service(), catalog.with(ready(pod.service()), pod.name(), isReady));
  }

  /** Returns a number that changes whenever the table may have. */
  public long version() {
    return version;
  }

  /** Returns the ready pods of a service. The list stays the same instance until they change. */
  public List<NodeId> ready(int service) {
    return ready.getOrDefault(service, initial.endpoints().get(service));
  }

  /** Like {@link #ready}, for the terminating pods that still serve. */
  public List<NodeId> terminating(int service) {
    return terminating.getOrDefault(service, List.of());
  }

  /** Returns the details of the pods that this table lists or has listed. */
  public EndpointCatalog catalog() {
    return catalog;
  }

  /** Returns how the calls to a service are split; empty unless a canary routes its traffic now. */
  public Optional<TrafficSplit> split(int service) {
    return Optional.ofNullable(splits.get(service));
  }

  /** Returns the revision by which a service is routed; 0 if it has no ready pod. */
  public long appliedRevision(int service) {
    return ready(service).isEmpty() ? 0 : appliedRevision;
  }
}
