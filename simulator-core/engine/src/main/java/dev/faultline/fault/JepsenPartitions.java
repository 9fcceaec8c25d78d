package dev.faultline.fault;

import dev.faultline.random.SeededRandom;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The shapes of partitions in {@code jepsen.nemesis.combined}. None of them names a client. */
public enum JepsenPartitions {
  ONE,
  /** The largest group of less than a third, which is empty for three servers. */
  MINORITY_THIRD,
  MAJORITY,
  /** Each server hears a majority, and no two hear the same one. */
  MAJORITIES_RING;

  /** Returns those of the shapes that cut a link between the servers, or all if none does. */
  public static List<JepsenPartitions> thatCut(
      List<JepsenPartitions> shapes, List<NodeId> servers) {
    // Whether a shape cuts a link depends only on the number of servers.
    SeededRandom anyOrder = SeededRandom.of("order", 0);
    List<JepsenPartitions> cutting =
        shapes.stream().filter(shape -> !shape.draw(servers, anyOrder).isEmpty()).toList();
    return cutting.isEmpty() ? shapes : cutting;
  }

  /** Returns the cuts that make up such a partition; none if there are too few servers for it. */
  public List<Cut> draw(List<NodeId> servers, SeededRandom random) {
    List<NodeId> order =
        servers.stream()
            .sorted(Comparator.comparingDouble(server -> random.at(server.name()).uniform()))
            .toList();
    return switch (this) {
      case ONE -> split(order, 1);
      case MINORITY_THIRD -> split(order, (order.size() - 1) / 3);
      case MAJORITY -> split(order, order.size() / 2);
      case MAJORITIES_RING -> order.size() == 3 ? oneWayRing(order) : ring(order);
    };
  }

  private static List<Cut> split(List<NodeId> order, int size) {
    if (size == 0 || size == order.size()) {
      return List.of();
    }
    return List.of(
        new Cut.Groups(
            List.of(
                order.stream().limit(size).sorted().toList(),
                order.stream().skip(size).sorted().toList())));
  }

  /** A majority of three is a server and one neighbour, so the links work in one direction. */
  private static List<Cut> oneWayRing(List<NodeId> order) {
    return IntStream.range(0, 3)
        .<Cut>mapToObj(i ->
            new Cut.OneWay(LinkEnd.of(order.get(i)), LinkEnd.of(List.of(order.get((i + 1) % 3)))))
        .toList();
  }

  private static List<Cut> ring(List<NodeId> order) {
    int size = order.size();
    int neighboursPerSide = Math.ceilDiv(size / 2, 2);
    List<NodeId> sorted = order.stream().sorted().toList();
    List<Cut.Link> links = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      for (NodeId other : sorted.subList(i + 1, size)) {
        int apart = Math.abs(order.indexOf(sorted.get(i)) - order.indexOf(other));
        if (Math.min(apart, size - apart) > neighboursPerSide) {
          links.add(new Cut.Link(LinkEnd.of(sorted.get(i)), LinkEnd.of(other)));
        }
      }
    }
    return links.isEmpty() ? List.of() : List.of(new Cut.Links(links));
  }
}
