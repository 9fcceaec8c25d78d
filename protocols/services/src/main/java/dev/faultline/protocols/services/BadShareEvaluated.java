package dev.faultline.protocols.services;

import dev.faultline.trace.SilentFact;

/**
 * Monitoring has evaluated a burn-rate alert of the scenario's own that pages. It has no objective,
 * so its burn rate is a share of the requests.
 *
 * @param service whose requests it counts
 * @param share the lower share of bad requests in the alert's two windows
 */
public record BadShareEvaluated(String alert, String service, double share, double threshold)
    implements SilentFact {

  /** Returns how near the alert's condition was to holding; above 1, it held. */
  public double shareOfThreshold() {
    return share == 0 ? 0 : share / threshold;
  }

  @Override
  public String describe() {
    return "evaluated the share of bad requests for " + alert;
  }
}
