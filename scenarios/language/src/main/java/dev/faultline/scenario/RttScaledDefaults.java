package dev.faultline.scenario;

import dev.faultline.network.RoundTrips;
import dev.faultline.scenario.form.ScenarioNodes;
import dev.faultline.simulation.Protocol;
import dev.faultline.values.NodeId;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Scales a protocol's default settings to the round-trip time of a scenario's network. */
public final class RttScaledDefaults {
  private RttScaledDefaults() {}

  /**
   * Returns how long the worst-placed node waits for responses from a majority of servers. Returns
   * empty for a stored run, whose defaults must not be scaled.
   */
  public static Optional<Duration> of(Scenario scenario) {
    if (scenario.isStored()) {
      return Optional.empty();
    }
    RoundTrips network = new RoundTrips(scenario.network().settings(), scenario.placement());
    List<NodeId> servers = scenario.system().nodes();
    int clients = scenario.workload().map(WorkloadSettings::clients).orElse(0);
    return Stream.of(servers, ScenarioNodes.numbered("c", clients))
        .filter(nodes -> !nodes.isEmpty())
        .map(nodes -> network.until(servers.size() / 2 + 1, nodes, servers).getLast())
        .max(Duration::compareTo);
  }

  /** Returns the defaults for a round-trip time, or throws {@link ScenarioException}. */
  public static <C extends Record> C defaults(Protocol<C> protocol, Optional<Duration> roundTrip) {
    try {
      return roundTrip.isPresent() ? protocol.defaults(roundTrip.get()) : protocol.defaults();
    } catch (IllegalArgumentException unfit) {
      throw new ScenarioException(protocol.name() + " cannot be used: " + unfit.getMessage());
    }
  }
}
