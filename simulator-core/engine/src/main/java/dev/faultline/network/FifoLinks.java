package dev.faultline.network;

/** A deployment whose own configuration can make every link {@link LinkSettings#fifo}. */
public interface FifoLinks {
  boolean needsFifo();

  /** Returns the network that the deployment runs on, given that of the scenario. */
  default NetworkSettings applyTo(NetworkSettings network) {
    if (!needsFifo() || network.tcp().isPresent()) {
      return network;
    }
    return new NetworkSettings(
        fifo(network.link()),
        network.classes().stream()
            .map(each -> new LinkClass(each.from(), each.to(), fifo(each.settings())))
            .toList(),
        network.checksums(),
        network.geography(),
        network.tcp(),
        network.delays(),
        network.nodeBandwidth(),
        network.rackBandwidth());
  }

  private static LinkSettings fifo(LinkSettings link) {
    return new LinkSettings(
        link.latency(),
        link.loss(),
        link.duplicate(),
        link.corrupt(),
        link.burst(),
        true,
        link.bandwidth());
  }
}
