package dev.faultline.protocols.services.plan;

import dev.faultline.protocols.balancer.calls.CallSettings;
import dev.faultline.protocols.balancer.policy.PolicyProvider;
import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.config.CallEdgeSettings;
import java.time.Duration;
import java.util.List;

/**
 * The calls from one service, or the ingress, to one set of pods. A weighted route has one of these
 * for each of its services, as Envoy has a cluster for each.
 *
 * @param caller a service, or {@code ingress}
 * @param name the route or service that the caller names
 * @param backends the services whose pods are the endpoints
 * @param calls the retry logic of the application
 * @param policy that of the mesh, if there is one
 * @param isViaKubeProxy whether the caller sees one virtual address instead of the pods
 * @param hasTrafficRouter whether a router splits its calls between the versions of a canary
 */
public record ResolvedCallEdge(
    String caller,
    String name,
    List<Backend> backends,
    CallEdgeSettings settings,
    CallSettings calls,
    PolicyProvider policy,
    boolean isViaKubeProxy,
    boolean hasTrafficRouter) {

  /**
   * A service that gets the calls.
   *
   * @param edge an index of the call graph's edges
   * @param service an index of its services
   */
  public record Backend(int edge, int service) {}

  /** Returns whether the caller is an ingress proxy that watches the endpoints itself. */
  public boolean isOfIngressProxy() {
    return caller.equals(CallGraph.INGRESS) && !isViaKubeProxy;
  }

  /**
   * Returns whether a proxy picks a pod for each attempt, so that no connection keeps calls on a
   * pod. Such a proxy reuses a connection only for the pod that it has picked, as {@code
   * balancer.lua} of ingress-nginx does.
   */
  public boolean balancesEachAttempt() {
    return settings.mesh().isPresent() || hasTrafficRouter || isOfIngressProxy();
  }

  /** Returns the path of its settings. */
  public String path() {
    return (caller.equals(CallGraph.INGRESS) ? caller : "services." + caller) + ".edges." + name;
  }

  /**
   * Returns how long a breaker or an ejection may still affect calls after the faults have ended.
   */
  public Duration memory() {
    return calls
        .memory()
        .plus(
            settings
                .outlierDetection()
                .map(each -> each.settings().maxEjectionTime().plus(each.interval()))
                .orElse(Duration.ZERO));
  }
}
