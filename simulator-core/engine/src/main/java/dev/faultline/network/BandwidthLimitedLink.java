package dev.faultline.network;

/**
 * One direction of a link, network interface or uplink. Paths that share it get the same object.
 */
public interface BandwidthLimitedLink {
  Bandwidth bandwidth();
}
