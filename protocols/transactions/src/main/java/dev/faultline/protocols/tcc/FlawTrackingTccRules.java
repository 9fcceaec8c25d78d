package dev.faultline.protocols.tcc;

import dev.faultline.protocols.business.StepLedger.State;
import dev.faultline.simulation.flaw.FlawedVariants;
import java.util.Optional;

/** The correct rules, which also report each flaw that would have decided differently. */
public final class FlawTrackingTccRules extends TccRules {
  private final FlawedVariants<TccRules> variants;

  public FlawTrackingTccRules(FlawedVariants<TccRules> variants) {
    this.variants = variants.comparedBy(FlawTrackingTccRules.class);
  }

  @Override
  public boolean mayCarryOut(Optional<State> before) {
    return variants.compare(
        "mayCarryOut", super.mayCarryOut(before), rules -> rules.mayCarryOut(before));
  }

  @Override
  public boolean givesBack(Optional<State> before) {
    return variants.compare("givesBack", super.givesBack(before), rules -> rules.givesBack(before));
  }

  @Override
  protected boolean asksWhenExpired() {
    return variants.compare("asksWhenExpired", super.asksWhenExpired(), TccRules::asksWhenExpired);
  }
}
