package dev.faultline.protocols.threephase;

import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.simulation.FlawedVariants;
import java.util.Collection;

/**
 * The correct rules, which compare each decision that a flawed variant may take otherwise with what
 * that variant says.
 */
public final class ComparingRules extends ThreePhaseRules {
  private final FlawedVariants<ThreePhaseRules> variants;

  /** Compares with these. */
  public ComparingRules(FlawedVariants<ThreePhaseRules> variants) {
    this.variants = variants.comparedBy(ComparingRules.class);
  }

  /** Acknowledged before it is on the disk, a pre-commit is lost in some crashes. */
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
