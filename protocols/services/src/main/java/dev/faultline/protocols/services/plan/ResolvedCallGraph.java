package dev.faultline.protocols.services.plan;

import dev.faultline.protocols.services.callgraph.CallGraph;
import dev.faultline.protocols.services.config.AlertRule;
import dev.faultline.protocols.services.config.ServicesConfig;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * A validated system of services.
 *
 * @param services in the order of {@link CallGraph#services}
 * @param ingressEdges the edges that leave the ingress, which its routes refer to
 * @param routes the calls of the ingress; their probabilities add up to 1
 * @param latencyBounds the latencies above which processes count slow requests, for alerts
 */
public record ResolvedCallGraph(
    ServicesConfig config,
    CallGraph graph,
    List<ResolvedService> services,
    List<ResolvedCallEdge> ingressEdges,
    List<ResolvedCall> routes,
    List<Duration> latencyBounds) {

  /** Resolves and validates the settings; throws {@link IllegalArgumentException} with a path. */
  public static ResolvedCallGraph of(ServicesConfig config) {
    ServiceReferenceResolver declared = ServiceReferenceResolver.of(config);
    new CallGraphValidator(config, declared).run();
    return new CallGraphResolver(config, declared).plan();
  }

  public ResolvedService service(int index) {
    return services.get(index);
  }

  public ResolvedService service(String name) {
    return services.get(graph.services().indexOf(name));
  }

  /** Returns the edges of the ingress and of all services. */
  public Stream<ResolvedCallEdge> edges() {
    return Stream.concat(
        ingressEdges.stream(), services.stream().flatMap(each -> each.edges().stream()));
  }

  /**
   * Returns whether an alert reads the health of targets, which a refused scrape changes at once.
   */
  public boolean countsRefusedScrapes() {
    return config.monitoring().stream()
        .flatMap(monitoring -> monitoring.alerts().values().stream())
        .anyMatch(rule -> rule.metric() == AlertRule.Metric.TARGETS_DOWN);
  }

  /** Returns whether the API server deletes a service's pods without waiting for their kubelets. */
  public boolean deletesPodsAtOnce(int service) {
    return service(service).spec().pod().terminationGracePeriodSeconds() == 0;
  }
}
