package dev.faultline.protocols.services.app;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.Upstreams;
import dev.faultline.protocols.balancer.health.OutlierDetector;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.balancer.policy.Status;
import dev.faultline.protocols.services.callgraph.ClusterEvent;
import dev.faultline.protocols.services.callgraph.Telemetry;
import dev.faultline.protocols.services.config.OutlierDetection;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Predicate;

/**
 * Offers the pods that are not ejected. With locality load balancing, those of the caller's zone
 * are Envoy's priority 0, and all others its priority 1.
 */
final class OutlierAwareHostSet {

  /** Envoy's factor: a priority keeps all its traffic while 1 / 1.4 of its hosts are healthy. */
  private static final double OVERPROVISIONING = 1.4;

  private final Context<?> context;
  private final ResolvedCallEdge edge;
  private final OutlierDetection settings;
  private final Upstreams upstreams;
  private final Predicate<NodeId> isPreferred;
  private final OutlierDetector detector;
  private List<NodeId> all = List.of();
  private List<Host> preferred = List.of();
  private List<Host> others = List.of();
  private double preferredShare;

  OutlierAwareHostSet(
      Context<?> context,
      ResolvedCallEdge edge,
      OutlierDetection settings,
      Upstreams upstreams,
      Predicate<NodeId> isPreferred) {
    this.upstreams = upstreams;
    this.edge = edge;
    this.context = context;
    this.settings = settings;
    this.isPreferred = isPreferred;
    this.detector =
        new OutlierDetector(
            context,
            settings.settings(),
            settings.limits(),
            (host, isEjected) -> changed(isEjected));
    detector.start();
  }

  void setPods(List<NodeId> pods) {
    all = pods;
    detector.setHosts(upstreams.hosts(pods));
    refresh();
  }

  private void changed(boolean isEjected) {
    refresh();
    if (isEjected) {
      String text =
          preferred.isEmpty() && others.isEmpty()
              ? " ejects the last pod of " + edge.name() + ", so calls fail until one returns"
              : " ejects a pod of " + edge.name() + " as an outlier";
      context.report(new Telemetry.Logged(ClusterEvent.Kind.FAILOVER, edge.caller() + text));
    }
  }

  private void refresh() {
    List<NodeId> healthy = select(all, pod -> !detector.isEjected(upstreams.host(pod)));
    boolean panics = 100 * healthy.size() < settings.minHealthPercent() * all.size();
    List<NodeId> usable = panics ? all : healthy;
    preferred = upstreams.hosts(select(usable, isPreferred));
    others = upstreams.hosts(select(usable, isPreferred.negate()));
    long total = all.stream().filter(isPreferred).count();
    double health = health(preferred, total);
    preferredShare =
        health == 0 ? 0 : health / Math.min(1, health + health(others, all.size() - total));
  }

  /** Returns the list itself if all pods match, as all callers share that instance. */
  private static List<NodeId> select(List<NodeId> pods, Predicate<NodeId> condition) {
    List<NodeId> selected = pods.stream().filter(condition).toList();
    return selected.size() == pods.size() ? pods : selected;
  }

  private static double health(List<Host> usable, long total) {
    return usable.isEmpty() ? 0 : Math.min(1, OVERPROVISIONING * usable.size() / (double) total);
  }

  /** Returns the pods for one attempt; empty if all are ejected. */
  List<Host> offer() {
    return preferredShare == 1 || context.random().nextDouble() < preferredShare
        ? preferred
        : others;
  }

  void ended(Host host, Status status, long now) {
    detector.ended(host, status, now);
  }
}
