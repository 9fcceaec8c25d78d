package dev.faultline.protocols.services.callgraph;

import dev.faultline.history.RunMeasurements;
import java.util.List;
import java.util.Optional;

/**
 * What a run measured of a system of services.
 *
 * @param windowNanos the length of each window of the series in {@link CallStats}
 * @param alerts the alerts that fired in the fault phase; empty if the system has no monitoring
 */
public record CallGraphFigures(
    List<ServiceFigures> services,
    List<EdgeFigures> edges,
    long windowNanos,
    List<SampledTrace> traces,
    Optional<List<Alert>> alerts,
    ClusterLog cluster) {

  public CallGraphFigures {
    services = List.copyOf(services);
    edges = List.copyOf(edges);
    traces = List.copyOf(traces);
    alerts = alerts.map(List::copyOf);
  }

  /**
   * The figures of one service in the measurement period.
   *
   * @param calls the sum of its incoming edges
   * @param replicas every change since time 0
   * @param minReady the lowest number of ready replicas that lasted for some time
   * @param meanCores the CPU that all its containers used together
   * @param throttledShare the share of their time with work to do that they spent throttled
   */
  public record ServiceFigures(
      String name,
      CallStats calls,
      List<Replicas> replicas,
      int minReady,
      int maxReady,
      long restarts,
      double meanCores,
      double throttledShare) {
    public ServiceFigures {
      replicas = List.copyOf(replicas);
    }
  }

  /** The replicas of a service from some virtual time on, as the orchestrator sees them. */
  public record Replicas(long time, int desired, int ready) {}

  public record EdgeFigures(CallGraph.Edge edge, CallStats calls) {}

  public Optional<ServiceFigures> service(String name) {
    return services.stream().filter(service -> service.name().equals(name)).findFirst();
  }

  public Optional<CallStats> edge(String from, String to) {
    CallGraph.Edge wanted = new CallGraph.Edge(from, to);
    return edges.stream()
        .filter(each -> each.edge().equals(wanted))
        .findFirst()
        .map(EdgeFigures::calls);
  }

  /** Returns the figures of a run; empty if its system does not consist of services. */
  public static Optional<CallGraphFigures> of(RunMeasurements readings) {
    return readings.figures().flatMap(figures -> figures.details(CallGraphFigures.class));
  }
}
