package dev.faultline.history;

import dev.faultline.values.NodeId;

/**
 * A server that had practically no idle time, so that more clients would not help.
 *
 * @param utilisation of its workers, or of the thread that serves its messages; in [0, 1]
 */
public record Saturation(NodeId server, double utilisation) {

  /** The utilisation from which a server counts as saturated. */
  public static final double THRESHOLD = 0.97;
}
