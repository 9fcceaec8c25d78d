package dev.faultline.protocols.services.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.protocols.services.ProxyStarted;
import dev.faultline.protocols.services.ServicesDiagnostics;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.protocols.services.plan.ResolvedCallGraph;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Says that ingress proxies survived the crash of their zone, if that hides most of the losses. */
public final class ProxyZoneNoteCollector implements DiagnosticCollector {

  /** About the shortest time in which the health check of a load balancer removes a target. */
  private static final long HEALTH_CHECK_NANOS = Duration.ofSeconds(15).toNanos();

  private final boolean hidesDeadPods;
  private final long durationNanos;
  private final Map<NodeId, List<NodeId>> hostsByProxy = new TreeMap<>();

  /** When each node last crashed; never iterated. */
  private final Map<NodeId, Long> crashes = new HashMap<>();

  private List<NodeId> survivors = List.of();
  private long crashNanos;
  private long untilHealthCheck;
  private long lost;

  public ProxyZoneNoteCollector(ResolvedCallGraph plan, long durationNanos) {
    this.durationNanos = durationNanos;
    // Without retries, the calls to the dead pods lose about as much as the dead proxies would.
    this.hidesDeadPods =
        plan.ingressEdges().stream()
            .map(ResolvedCallEdge::settings)
            .anyMatch(edge ->
                edge.retries().isPresent()
                    || edge.hedging().isPresent()
                    || edge.mesh().isPresent());
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(ProxyStarted.class, Crashed.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof ProxyStarted(List<NodeId> hosts)) {
      hostsByProxy.put(node, hosts);
    } else if (hidesDeadPods && survivors.isEmpty() && time < durationNanos) {
      crashes.put(node, time);
      crashNanos = time;
      survivors =
          hostsByProxy.entrySet().stream()
              .filter(proxy -> crashedTogether(proxy.getValue(), time))
              .map(Map.Entry::getKey)
              .toList();
    }
  }

  private boolean crashedTogether(List<NodeId> hosts, long time) {
    return !hosts.isEmpty()
        && hosts.stream().allMatch(host -> crashes.getOrDefault(host, -1L) == time);
  }

  @Override
  public void onOperation(long scheduled, long ended, boolean succeeded) {
    if (!survivors.isEmpty() && scheduled >= crashNanos) {
      lost += succeeded ? 0 : 1;
      untilHealthCheck += scheduled < crashNanos + HEALTH_CHECK_NANOS ? 1 : 0;
    }
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    if (lost * hostsByProxy.size() >= untilHealthCheck * survivors.size()) {
      return List.of();
    }
    NodeId proxy = survivors.getFirst();
    return List.of(
        ServicesDiagnostics.INGRESS_ZONE
            .of(
                "the ingress proxy "
                    + proxy
                    + " outlived its zone; a real one loses its requests until a load balancer's health check removes it")
            .withRemedy("add partition: { isolate: " + proxy + " } for that long"));
  }
}
