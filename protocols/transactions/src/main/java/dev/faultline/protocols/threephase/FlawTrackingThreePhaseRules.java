package dev.faultline.protocols.threephase;

import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.simulation.flaw.FlawedVariants;
import java.util.Collection;

/** The correct rules, which also report each flaw that would have decided differently. */
public final class FlawTrackingThreePhaseRules extends ThreePhaseRules {
  private final FlawedVariants<ThreePhaseRules> variants;

  public FlawTrackingThreePhaseRules(FlawedVariants<ThreePhaseRules> variants) {
    this.variants = variants.comparedBy(FlawTrackingThreePhaseRules.class);
  }

  /**
   * Always reports that the flaw may change the run, because a crash could lose a pre-commit that
   * was acknowledged early.
   */
  @Override
  protected void whenPreCommitted(WriteAheadLog<?> log, Runnable acknowledge) {
    variants.differAt("whenPreCommitted");
    super.whenPreCommitted(log, acknowledge);
  }

  @Override
  protected Orphan whenOrphaned(Progress progress) {
    return variants.compare(
        "whenOrphaned", super.whenOrphaned(progress), rules -> rules.whenOrphaned(progress));
  }

  @Override
  protected End terminate(Collection<Progress> states) {
    return variants.compare("terminate", super.terminate(states), rules -> rules.terminate(states));
  }
}
