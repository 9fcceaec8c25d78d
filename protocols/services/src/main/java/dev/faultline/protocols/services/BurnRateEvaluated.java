package dev.faultline.protocols.services;

import dev.faultline.trace.SilentFact;

/**
 * Monitoring has evaluated a burn-rate alert that pages, and found bad requests.
 *
 * @param rate the lower burn rate of the alert's two windows, since both must exceed the threshold
 */
public record BurnRateEvaluated(String alert, double rate, double threshold) implements SilentFact {

  /** Returns how near the alert was to firing; above 1, its condition held. */
  public double shareOfThreshold() {
    return rate / threshold;
  }

  @Override
  public String describe() {
    return "evaluated the burn rate of " + alert;
  }
}
