package dev.faultline.scenario.budget;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Cut;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.Target;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

/** Compares the tracker, whose servers share sets of peers, with a test of each pair of servers. */
class ServerConnectivityTrackerTest {
  private record Partition(Cut cut, BiPredicate<NodeId, NodeId> separates) {}

  @Test
  void overlappingPartitionsAndStopsLeaveTheSameServersUnavailable() {
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      List<NodeId> servers = ScenarioNodes.numbered("n", random.nextInt(3, 9));
      ServerConnectivityTracker tracker = new ServerConnectivityTracker(servers);
      List<NodeId> down = shuffled(servers, random).subList(0, random.nextInt(3));
      tracker.stop(down);
      List<Partition> partitions = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        assertThat(tracker.unavailable())
            .as("seed %d", seed)
            .isEqualTo(unavailable(servers, down, partitions));
        partitions.add(partition(servers, random));
        tracker.cut(partitions.getLast().cut());
      }
    }
  }

  private static Partition partition(List<NodeId> servers, Random random) {
    List<NodeId> order = shuffled(servers, random);
    List<NodeId> some = order.subList(0, random.nextInt(1, 3));
    List<NodeId> last = List.of(order.getLast());
    Target target = new Target.Named(some);
    List<Partition> kinds =
        List.of(
            new Partition(new Cut.Isolate(target), (a, b) -> some.contains(a)),
            new Partition(new Cut.Split(target), (a, b) -> some.contains(a) && !some.contains(b)),
            new Partition(
                new Cut.OneWay(LinkEnd.of(some), LinkEnd.of(last)),
                (a, b) -> some.contains(a) && last.contains(b)),
            new Partition(
                new Cut.Ring(),
                (a, b) -> {
                  int distance = Math.abs(servers.indexOf(a) - servers.indexOf(b));
                  return distance > 1 && distance < servers.size() - 1;
                }));
    return kinds.get(random.nextInt(kinds.size()));
  }

  private static List<NodeId> unavailable(
      List<NodeId> servers, List<NodeId> down, List<Partition> partitions) {
    List<NodeId> up = servers.stream().filter(server -> !down.contains(server)).toList();
    List<NodeId> best = List.of();
    for (NodeId server : up) {
      List<NodeId> peers = up.stream().filter(peer -> connected(server, peer, partitions)).toList();
      best = peers.size() > best.size() ? peers : best;
    }
    List<NodeId> unavailable = new ArrayList<>(servers);
    unavailable.removeAll(best);
    return unavailable;
  }

  private static boolean connected(NodeId a, NodeId b, List<Partition> partitions) {
    return a.equals(b)
        || partitions.stream()
            .map(Partition::separates)
            .noneMatch(separates -> separates.test(a, b) || separates.test(b, a));
  }

  private static List<NodeId> shuffled(List<NodeId> servers, Random random) {
    List<NodeId> order = new ArrayList<>(servers);
    Collections.shuffle(order, random);
    return order;
  }
}
