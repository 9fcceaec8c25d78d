package dev.faultline.protocols.balancer.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.network.Locality;
import dev.faultline.network.Topology;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneAwareRoutingTest {
  /** A letter for each server and each balancer: its zone. */
  private record Lettered(String servers, String balancers) implements Topology {
    @Override
    public Locality locality(NodeId node) {
      int number = Integer.parseInt(node.name().substring(1));
      return new Locality(
          "",
          (node.name().startsWith("s") ? servers : balancers).substring(number - 1, number),
          "");
    }

    @Override
    public Duration roundTrip(String from, String to) {
      return Duration.ZERO;
    }
  }

  /** The first servers are dead. What stays local is the overlap of demand and capacity. */
  @ParameterizedTest
  @CsvSource({
    "aabbcc, abc, 0, 1",
    "aabbcc, abc, 1, 0.867",
    "aabbcc, abc, 2, 0.667",
    "abbccccc, aabc, 0, 0.625",
    "aabb, a, 0, 0.5",
    "aabb, ax, 0, 0.25"
  })
  void hostsAreLoadedEquallyAndAsLocallyAsPossible(
      String servers, String balancers, int dead, double expectedLocal) {
    Topology topology = new Lettered(servers, balancers);
    List<Host> hosts = Fleet.hosts(servers.length());
    List<Host> healthy = hosts.subList(dead, hosts.size());
    List<NodeId> callers = new Tier("balancers", 'b', 1, 0).numbered(balancers.length());
    double[] load = new double[hosts.size()];
    double local = 0;
    for (NodeId caller : callers) {
      for (ZoneAwareRouting.Part part :
          new ZoneAwareRouting(topology, caller, callers, hosts).divide(healthy)) {
        double each = part.share() / part.hosts().size() / callers.size();
        for (Host host : part.hosts()) {
          load[host.index()] += each;
          local += topology.locality(host.id()).equals(topology.locality(caller)) ? each : 0;
        }
      }
    }
    assertThat(local).isCloseTo(expectedLocal, within(0.001));
    assertThat(healthy)
        .allSatisfy(
            host -> assertThat(load[host.index()]).isCloseTo(1.0 / healthy.size(), within(1e-9)));
  }
}
