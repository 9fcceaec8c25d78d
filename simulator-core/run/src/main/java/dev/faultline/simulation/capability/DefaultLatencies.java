package dev.faultline.simulation.capability;

import dev.faultline.network.LinkClass;
import dev.faultline.network.LinkSettings;
import dev.faultline.network.NetworkSettings;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A {@link Deployment} whose clients are on the hosts of its servers, and that has its own default
 * latency.
 */
public interface DefaultLatencies {
  /** Returns the default of {@code network.latency}. */
  Duration serverLatency();

  /**
   * Returns the latency of the clients' links, which are reliable unless a scenario overrides them.
   */
  Duration clientLatency();

  /** Returns the network with the links of these clients, after those that it states. */
  default NetworkSettings withClientLinks(NetworkSettings network, List<NodeId> clients) {
    if (clients.isEmpty()) {
      return network;
    }
    LinkSettings local =
        new LinkSettings(
            new Distribution.Constant(clientLatency()),
            Share.NONE,
            Share.NONE,
            Share.NONE,
            Optional.empty(),
            false,
            Optional.empty());
    List<LinkClass> classes = new ArrayList<>(network.classes());
    classes.add(new LinkClass(clients, List.of(), local));
    classes.add(new LinkClass(List.of(), clients, local));
    return new NetworkSettings(
        network.link(),
        classes,
        network.checksums(),
        network.geography(),
        network.tcp(),
        network.delays(),
        network.nodeBandwidth(),
        network.rackBandwidth());
  }
}
