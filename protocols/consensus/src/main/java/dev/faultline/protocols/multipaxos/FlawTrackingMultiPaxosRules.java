package dev.faultline.protocols.multipaxos;

import dev.faultline.simulation.flaw.FlawedVariants;
import java.util.NavigableMap;

/** The correct Multi-Paxos rules, instrumented to report each flaw that would change a decision. */
public final class FlawTrackingMultiPaxosRules extends MultiPaxosRules {
  private final FlawedVariants<MultiPaxosRules> variants;

  public FlawTrackingMultiPaxosRules(FlawedVariants<MultiPaxosRules> variants) {
    this.variants = variants.comparedBy(FlawTrackingMultiPaxosRules.class);
  }

  @Override
  protected boolean isMeantFor(long namedDisk, long ownDisk) {
    return variants.compare(
        "isMeantFor",
        super.isMeantFor(namedDisk, ownDisk),
        rules -> rules.isMeantFor(namedDisk, ownDisk));
  }

  @Override
  protected long nextSlot(long slot, NavigableMap<Long, Acceptance> accepted) {
    return variants.compare(
        "nextSlot", super.nextSlot(slot, accepted), rules -> rules.nextSlot(slot, accepted));
  }
}
