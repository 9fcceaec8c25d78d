package dev.faultline.execution;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkTargets;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The kind of a fault and the nodes that it names, regardless of their order.
 *
 * @param groups those of a partition, the ends of each cut link, or else the targets or senders
 */
record FaultShape(String kind, Set<Set<NodeId>> groups, Set<NodeId> receivers) {
  /** What a fault does to one node: with how many servers and which clients it groups it. */
  private record Position(long servers, Set<NodeId> clients, boolean isReceiver) {
    static final Position UNAFFECTED = new Position(0, Set.of(), false);
  }

  static FaultShape of(Effect effect) {
    Optional<LinkTargets.Ends> ends = LinkTargets.ends(effect);
    Stream<List<NodeId>> groups =
        switch (effect) {
          case Effect.Partition(Cut.Groups cut) -> cut.groups().stream();
          case Effect.Partition(Cut.Links cut) ->
              cut.links().stream().map(link -> List.of(link.a(), link.b()));
          default -> Stream.of(ends.map(LinkTargets.Ends::from).orElseGet(effect::named));
        };
    return new FaultShape(
        effect.kind(),
        groups.map(Set::copyOf).collect(Collectors.toSet()),
        Set.copyOf(ends.map(LinkTargets.Ends::to).orElse(List.of())));
  }

  /**
   * Returns whether it matters to the fault which of two nodes leads.
   *
   * @param other empty if no node leads; that matters if the fault singles out {@code leader}
   */
  boolean distinguishes(NodeId leader, Optional<NodeId> other, List<NodeId> servers) {
    Position position = position(leader, servers);
    if (other.isPresent()) {
      return !position(other.get(), servers).equals(position);
    }
    return !position.equals(Position.UNAFFECTED)
        && servers.stream().anyMatch(server -> !position(server, servers).equals(position));
  }

  private Position position(NodeId node, List<NodeId> servers) {
    List<NodeId> peers =
        groups.stream().filter(group -> group.contains(node)).flatMap(Set::stream).toList();
    return new Position(
        peers.stream().filter(servers::contains).count(),
        peers.stream().filter(peer -> !servers.contains(peer)).collect(Collectors.toSet()),
        receivers.contains(node));
  }
}
