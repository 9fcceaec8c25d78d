package dev.faultline.protocols.services.app;

import dev.faultline.protocols.services.ApiObject.Pod;
import dev.faultline.protocols.services.plan.ResolvedCallEdge;
import dev.faultline.protocols.services.watch.EndpointTable;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.IntFunction;

/** The pods to which one edge of one process may send, as its host's endpoint table lists them. */
final class EndpointView {

  private final ResolvedCallEdge edge;
  private final EndpointTable table;
  private final boolean isCanary;
  private final boolean usesTerminating;

  private List<NodeId> pods = List.of();
  private long version = -1;

  /**
   * Creates a view.
   *
   * @param isCanary which version it shows while a canary splits the traffic
   */
  EndpointView(ResolvedCallEdge edge, EndpointTable table, boolean isCanary) {
    this.edge = edge;
    this.table = table;
    this.isCanary = isCanary;
    // Only kube-proxy falls back to terminating endpoints (KEP-1669).
    this.usesTerminating = edge.isViaKubeProxy();
  }

  /** Returns the pods. A different instance means that they may have changed. */
  List<NodeId> pods() {
    if (version != table.version()) {
      version = table.version();
      List<NodeId> ready = select(table::ready);
      pods = ready.isEmpty() && usesTerminating ? select(table::terminating) : ready;
    }
    return pods;
  }

  private List<NodeId> select(IntFunction<List<NodeId>> ofService) {
    if (edge.backends().size() > 1) {
      return edge.backends().stream()
          .flatMap(backend -> ofService.apply(backend.service()).stream())
          .toList();
    }
    int service = edge.backends().getFirst().service();
    List<NodeId> all = ofService.apply(service);
    return table
        .split(service)
        .map(split -> isCanary ? split.canaryRevision() : split.stableRevision())
        .map(revision ->
            all.stream().filter(name -> known(name).template().revision() == revision).toList())
        .orElse(all);
  }

  /** Returns the position among the edge's backends of the service of a pod that was listed. */
  int backendOf(NodeId pod) {
    int position = 0;
    while (position + 1 < edge.backends().size()
        && edge.backends().get(position).service() != known(pod).service()) {
      position++;
    }
    return position;
  }

  /** Returns a small number that tells a pod that was listed from all others of the edge. */
  int indexOf(NodeId pod) {
    return table.catalog().index(pod) * edge.backends().size() + backendOf(pod);
  }

  /** Returns the host of a pod that was listed. */
  NodeId hostOf(NodeId pod) {
    return known(pod).host().orElseThrow();
  }

  private Pod known(NodeId pod) {
    return table.catalog().pod(pod);
  }
}
