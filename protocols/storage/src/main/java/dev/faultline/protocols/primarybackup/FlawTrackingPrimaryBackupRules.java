package dev.faultline.protocols.primarybackup;

import dev.faultline.simulation.flaw.FlawedVariants;
import dev.faultline.values.NodeId;

/** The correct rules, instrumented to report where a flawed variant would behave differently. */
public final class FlawTrackingPrimaryBackupRules extends PrimaryBackupRules {
  private final FlawedVariants<PrimaryBackupRules> variants;

  public FlawTrackingPrimaryBackupRules(FlawedVariants<PrimaryBackupRules> variants) {
    this.variants = variants.comparedBy(FlawTrackingPrimaryBackupRules.class);
  }

  @Override
  protected boolean mayTakeOver(NodeId server, GroupConfiguration roster) {
    return variants.compare(
        "mayTakeOver",
        super.mayTakeOver(server, roster),
        rules -> rules.mayTakeOver(server, roster));
  }

  @Override
  protected boolean isFenced(long epoch, long latest) {
    return variants.compare(
        "isFenced", super.isFenced(epoch, latest), rules -> rules.isFenced(epoch, latest));
  }

  @Override
  protected boolean mayAnswerAlone(boolean holdsLease) {
    return variants.compare(
        "mayAnswerAlone",
        super.mayAnswerAlone(holdsLease),
        rules -> rules.mayAnswerAlone(holdsLease));
  }
}
