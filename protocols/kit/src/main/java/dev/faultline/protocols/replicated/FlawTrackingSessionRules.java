package dev.faultline.protocols.replicated;

import dev.faultline.simulation.flaw.FlawedVariants;

/** The correct session rules, which also report each flaw that would have decided differently. */
public final class FlawTrackingSessionRules extends SessionRules {
  private final FlawedVariants<SessionRules> variants;

  public FlawTrackingSessionRules(FlawedVariants<SessionRules> variants) {
    this.variants = variants.comparedBy(FlawTrackingSessionRules.class);
  }

  @Override
  protected boolean isDuplicate(long lastExecuted, long sequence) {
    return variants.compare(
        "isDuplicate",
        super.isDuplicate(lastExecuted, sequence),
        rules -> rules.isDuplicate(lastExecuted, sequence));
  }
}
