package dev.faultline.execution;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkEnds;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The kind of a fault and the nodes that it names, regardless of their order.
 *
 * @param type that of the effect, or of its cut
 * @param groups those of a partition, the ends of each cut link, or else the targets or senders
 */
record FaultShape(String kind, Class<?> type, Set<Set<NodeId>> groups, Set<NodeId> receivers) {
  /** What a fault does to one node: how many nodes of each tier it groups it with. */
  private record Position(Map<String, Long> peers, boolean isReceiver) {}

  static FaultShape of(Effect effect) {
    Optional<LinkEnds> ends = LinkEnds.of(effect);
    Stream<List<NodeId>> groups =
        switch (effect) {
          case Effect.Partition(Cut.Groups cut) -> cut.groups().stream();
          case Effect.Partition(Cut.Isolate cut) -> effect.named().stream().map(List::of);
          case Effect.Partition(Cut.Links cut) ->
              cut.links().stream()
                  .map(link ->
                      Stream.concat(link.a().listed().stream(), link.b().listed().stream())
                          .toList());
          default -> Stream.of(ends.map(each -> each.from().listed()).orElseGet(effect::named));
        };
    return new FaultShape(
        effect.kind().word(),
        effect instanceof Effect.Partition(Cut cut) ? cut.getClass() : effect.getClass(),
        groups.map(Set::copyOf).collect(Collectors.toSet()),
        Set.copyOf(ends.map(each -> each.to().listed()).orElse(List.of())));
  }

  /**
   * Returns whether it matters to the fault which of two nodes leads.
   *
   * @param other empty if no node leads; that matters if the fault singles out {@code leader}
   */
  boolean distinguishes(NodeId leader, Optional<NodeId> other, List<NodeId> members) {
    Position position = position(leader, members);
    if (other.isPresent()) {
      return !position(other.get(), members).equals(position);
    }
    return names(leader)
        && members.stream().anyMatch(member -> !position(member, members).equals(position));
  }

  private boolean names(NodeId node) {
    return receivers.contains(node) || groups.stream().anyMatch(group -> group.contains(node));
  }

  private Position position(NodeId node, List<NodeId> members) {
    boolean hasImplicitGroup = type == Cut.Isolate.class || type == Cut.Split.class;
    Stream<NodeId> peers =
        hasImplicitGroup && !names(node)
            ? members.stream().filter(member -> !names(member))
            : groups.stream().filter(group -> group.contains(node)).flatMap(Set::stream);
    return new Position(
        peers.collect(Collectors.groupingBy(peer -> tier(peer, members), Collectors.counting())),
        receivers.contains(node));
  }

  /** Members that differ only in their number are interchangeable; clients and spares are not. */
  private static String tier(NodeId node, List<NodeId> members) {
    return members.contains(node) ? node.name().replaceFirst("\\d+$", "") : node.name();
  }
}
