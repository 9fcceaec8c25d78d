package dev.faultline.protocols.replicated;

import dev.faultline.simulation.FlawedVariants;

/**
 * The correct rules, which compare each decision that a flawed variant may take otherwise with what
 * that variant says.
 */
public final class ComparingSessions extends SessionRules {
  private final FlawedVariants<SessionRules> variants;

  /** Compares with these. */
  public ComparingSessions(FlawedVariants<SessionRules> variants) {
    this.variants = variants.comparedBy(ComparingSessions.class);
  }

  @Override
  protected boolean isDuplicate(long lastExecuted, long sequence) {
    return variants.compare(
        "isDuplicate",
        super.isDuplicate(lastExecuted, sequence),
        rules -> rules.isDuplicate(lastExecuted, sequence));
  }
}
