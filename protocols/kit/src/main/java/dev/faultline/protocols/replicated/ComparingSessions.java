package dev.faultline.protocols.replicated;

import dev.faultline.simulation.FlawedVariants;

/** The correct session rules, which also record where a flawed variant would decide differently. */
public final class ComparingSessions extends SessionRules {
  private final FlawedVariants<SessionRules> variants;

  /** Creates rules that compare their decisions with those of these variants. */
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
