package dev.faultline.work;

import dev.faultline.trace.SilentFact;

/**
 * The CPU time that a container group used in the measurement period. The simulator reports it to
 * the metric collectors when the run has ended, with the group as the node.
 *
 * @param throttledShare the share of their time with work to do that its containers spent throttled
 */
public record CpuUsage(double meanCores, double throttledShare) implements SilentFact {
  public static final CpuUsage NONE = new CpuUsage(0, 0);
}
