package dev.faultline.scenario;

import dev.faultline.network.RoundTrips;
import dev.faultline.scenario.form.Roster;
import dev.faultline.simulation.Protocol;
import dev.faultline.values.NodeId;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How slow the network of a scenario is, as far as defaults of a configuration go by it. */
final class NetworkPace {
  private NetworkPace() {}

  /**
   * The round trip that defaults have to fit: the time until a majority of servers has answered the
   * worst-placed node. Empty for a run that was written down, which keeps the defaults that it had.
   */
  static Optional<Duration> of(Scenario scenario) {
    if (scenario.isStored()) {
      return Optional.empty();
    }
    RoundTrips network = new RoundTrips(scenario.network().settings(), scenario.placement());
    List<NodeId> servers = scenario.system().nodes();
    int clients = scenario.workload().map(WorkloadSettings::clients).orElse(0);
    return Stream.of(servers, Roster.numbered("c", clients))
        .filter(nodes -> !nodes.isEmpty())
        .map(nodes -> network.until(servers.size() / 2 + 1, nodes, servers).getLast())
        .max(Duration::compareTo);
  }

  /**
   * What a configuration says where a scenario on such a network leaves it open.
   *
   * @throws ScenarioException when the protocol has no defaults to give
   */
  static <C extends Record> C defaults(Protocol<C> protocol, Optional<Duration> roundTrip) {
    try {
      return roundTrip.isPresent() ? protocol.defaults(roundTrip.get()) : protocol.defaults();
    } catch (IllegalArgumentException unfit) {
      throw new ScenarioException(protocol.name() + " cannot be used: " + unfit.getMessage());
    }
  }
}
