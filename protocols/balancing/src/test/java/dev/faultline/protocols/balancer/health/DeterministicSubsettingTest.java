package dev.faultline.protocols.balancer.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.values.Capacity;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeterministicSubsettingTest {
  private static final List<NodeId> SERVERS = Fleet.hosts(300).stream().map(Host::id).toList();

  private static List<List<NodeId>> subsets(int clients, Map<NodeId, Integer> priorities) {
    RoutingSettings routing =
        new RoutingSettings(
            new TreeMap<>(priorities), 1.4, false, false, Capacity.UNLIMITED, new Capacity(10), 1);
    return IntStream.rangeClosed(1, clients)
        .mapToObj(i -> DeterministicSubsetting.of(NodeId.of("c" + i), SERVERS, routing))
        .toList();
  }

  @Test
  void allServersHaveAsManyClientsAndNoTwoClientsTheSameServers() {
    List<List<NodeId>> subsets = subsets(300, Map.of());
    assertThat(subsets).doesNotHaveDuplicates().allMatch(subset -> subset.size() == 10);
    assertThat(
            subsets.stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(server -> server, Collectors.counting()))
                .values())
        .hasSize(300)
        .containsOnly(10L);
  }

  @Test
  void everybodyKnowsSomeOfEachPriority() {
    assertThat(subsets(5, Map.of(SERVERS.getLast(), 1)))
        .allMatch(subset -> subset.size() == 11 && subset.contains(SERVERS.getLast()));
  }
}
