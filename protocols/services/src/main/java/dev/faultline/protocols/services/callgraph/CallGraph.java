package dev.faultline.protocols.services.callgraph;

import java.util.List;

/**
 * The services of a system, and who calls whom. Facts refer to both by their index.
 *
 * @param services the names, callers before their callees where cycles allow it
 */
public record CallGraph(List<String> services, List<Edge> edges) {

  /** The caller's name on the edges by which clients enter the system. */
  public static final String INGRESS = "ingress";

  public CallGraph {
    services = List.copyOf(services);
    edges = List.copyOf(edges);
  }

  /** The calls from one service, or from {@link #INGRESS}, to another. */
  public record Edge(String from, String to) {
    @Override
    public String toString() {
      return from + " → " + to;
    }
  }

  /** A deployment that consists of services. */
  public interface Provider {
    CallGraph callGraph();

    /** Returns whether a node evaluates alerting rules. */
    boolean isMonitored();
  }
}
