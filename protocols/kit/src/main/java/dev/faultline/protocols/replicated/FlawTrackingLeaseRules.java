package dev.faultline.protocols.replicated;

import dev.faultline.simulation.flaw.FlawedVariants;
import dev.faultline.values.Drift;
import java.time.Duration;

/** The correct lease rules, which also report each flaw that would have decided differently. */
public final class FlawTrackingLeaseRules extends LeaseRules {
  private final FlawedVariants<LeaseRules> variants;

  public FlawTrackingLeaseRules(FlawedVariants<LeaseRules> variants) {
    this.variants = variants.comparedBy(FlawTrackingLeaseRules.class);
  }

  @Override
  protected Duration length(Duration timeout, Drift clockError) {
    return variants.compare(
        "length", super.length(timeout, clockError), rules -> rules.length(timeout, clockError));
  }

  @Override
  protected boolean isRunning(long sinceSentNanos, long lengthNanos) {
    return variants.compare(
        "isRunning",
        super.isRunning(sinceSentNanos, lengthNanos),
        rules -> rules.isRunning(sinceSentNanos, lengthNanos));
  }

  @Override
  protected boolean isKept(boolean handedOver) {
    return variants.compare("isKept", super.isKept(handedOver), rules -> rules.isKept(handedOver));
  }
}
