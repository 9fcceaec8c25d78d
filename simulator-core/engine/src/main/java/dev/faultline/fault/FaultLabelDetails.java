package dev.faultline.fault;

import dev.faultline.trace.CodeProfile;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * What the label of a {@link FaultSpan} says beyond the fault's kind and nodes.
 *
 * @param domains the regions, zones or racks that the label names in place of their nodes
 * @param connected the servers that a partition cuts off from other servers but not from clients
 * @param note the suffix of the label, such as {@code " (clients connected)"}; usually empty
 * @param site where the process that triggered the fault stood still
 * @param sides the groups of a partition, or else one group with the nodes that it names
 */
public record FaultLabelDetails(
    List<String> domains,
    List<NodeId> connected,
    String note,
    Optional<CodeProfile.Visit> site,
    List<List<NodeId>> sides) {
  public static final FaultLabelDetails NONE =
      new FaultLabelDetails(List.of(), List.of(), "", Optional.empty(), List.of());

  public FaultLabelDetails {
    domains = List.copyOf(domains);
    connected = List.copyOf(connected);
    sides = List.copyOf(sides);
  }
}
