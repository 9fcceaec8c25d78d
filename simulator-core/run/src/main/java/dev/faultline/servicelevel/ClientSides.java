package dev.faultline.servicelevel;

import dev.faultline.fault.FaultSpan;
import dev.faultline.figures.MetricSubject;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Groups the clients that were on the same side in every partition of a run. */
final class ClientSides {
  private static final String KIND = "clients";
  private static final int SHOWN = 6;

  private ClientSides() {}

  /**
   * Returns the subject of each client, for lookups only. It is empty if no partition divides the
   * clients of one place, since places are subjects already.
   *
   * @param senders the client of each operation
   */
  static Map<NodeId, MetricSubject> of(
      List<FaultSpan> faults, Collection<NodeId> senders, Function<NodeId, ?> place) {
    if (faults.stream().allMatch(fault -> fault.extent().sides().isEmpty())) {
      return Map.of();
    }
    Set<NodeId> clients = Set.copyOf(senders);
    List<Set<NodeId>> named =
        faults.stream()
            .flatMap(fault -> fault.extent().sides().stream())
            .map(side -> side.stream().filter(clients::contains).collect(Collectors.toSet()))
            .filter(side -> !side.isEmpty())
            .distinct()
            .toList();
    Function<NodeId, List<Integer>> sides =
        client ->
            IntStream.range(0, named.size())
                .filter(side -> named.get(side).contains(client))
                .boxed()
                .toList();
    Map<NodeId, MetricSubject> subjects = new HashMap<>();
    if (clients.stream().map(it -> List.of(place.apply(it), sides.apply(it))).distinct().count()
        > clients.stream().map(place).distinct().count()) {
      for (List<NodeId> side :
          clients.stream().sorted().collect(Collectors.groupingBy(sides)).values()) {
        MetricSubject subject = MetricSubject.of(KIND, name(side));
        side.forEach(client -> subjects.put(client, subject));
      }
    }
    return subjects;
  }

  private static String name(List<NodeId> side) {
    return side.stream().limit(SHOWN).map(NodeId::toString).collect(Collectors.joining(" "))
        + (side.size() > SHOWN ? " and " + (side.size() - SHOWN) + " more" : "");
  }
}
