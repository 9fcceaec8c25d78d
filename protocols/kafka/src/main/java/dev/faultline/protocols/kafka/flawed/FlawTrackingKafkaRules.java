package dev.faultline.protocols.kafka.flawed;

import dev.faultline.protocols.kafka.KafkaSafetyRules;
import dev.faultline.simulation.flaw.FlawedVariants;

/** The correct rules, which also report each flaw that would have decided differently. */
public final class FlawTrackingKafkaRules extends KafkaSafetyRules {
  private final FlawedVariants<KafkaSafetyRules> variants;

  public FlawTrackingKafkaRules(FlawedVariants<KafkaSafetyRules> variants) {
    this.variants = variants.comparedBy(FlawTrackingKafkaRules.class);
  }

  @Override
  public long offsetToKeepAsFollower(long end, long highWatermark) {
    return variants.compare(
        "offsetToKeepAsFollower",
        super.offsetToKeepAsFollower(end, highWatermark),
        rules -> rules.offsetToKeepAsFollower(end, highWatermark));
  }

  @Override
  public boolean staysEligibleAfterRestart(boolean clean) {
    return variants.compare(
        "staysEligibleAfterRestart",
        super.staysEligibleAfterRestart(clean),
        rules -> rules.staysEligibleAfterRestart(clean));
  }

  @Override
  public boolean mayElectOutOfSync(boolean enabled) {
    return variants.compare(
        "mayElectOutOfSync",
        super.mayElectOutOfSync(enabled),
        rules -> rules.mayElectOutOfSync(enabled));
  }

  @Override
  public boolean mayAppendToTransaction(boolean isOngoing) {
    return variants.compare(
        "mayAppendToTransaction",
        super.mayAppendToTransaction(isOngoing),
        rules -> rules.mayAppendToTransaction(isOngoing));
  }

  @Override
  public boolean commitsBeforeProcessing() {
    return variants.compare(
        "commitsBeforeProcessing",
        super.commitsBeforeProcessing(),
        KafkaSafetyRules::commitsBeforeProcessing);
  }
}
