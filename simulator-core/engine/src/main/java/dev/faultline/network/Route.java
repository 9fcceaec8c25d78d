package dev.faultline.network;

import org.jspecify.annotations.Nullable;

/**
 * The network path between two classes of nodes, as {@link RoutingTable} groups them.
 *
 * @param distanceNanos the latency that geographic distance adds to that of the link
 * @param bandwidth the bandwidth of each pair of nodes
 * @param trunk the queue shared by all traffic between the same two regions
 * @param nodeBandwidth the bandwidth shared by all links of the sender, and of the receiver
 * @param rackBandwidth the bandwidth of the uplink of each rack
 */
record Route(
    Link link,
    long distanceNanos,
    @Nullable Bandwidth bandwidth,
    @Nullable BandwidthQueue trunk,
    @Nullable Bandwidth nodeBandwidth,
    @Nullable Bandwidth rackBandwidth) {
  /** Returns whether messages with a size have to queue for bandwidth. */
  boolean isBandwidthLimited() {
    return bandwidth != null || trunk != null || nodeBandwidth != null || rackBandwidth != null;
  }

  Route withNoise(LinkDegradation noise) {
    return noise.keepsRoute()
        ? new Route(
            link.withNoise(noise), distanceNanos, bandwidth, trunk, nodeBandwidth, rackBandwidth)
        : new Route(link.withNoise(noise), 0, null, null, null, null);
  }
}
