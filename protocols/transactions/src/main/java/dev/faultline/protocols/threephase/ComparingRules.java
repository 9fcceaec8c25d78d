package dev.faultline.protocols.threephase;

import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.simulation.FlawedVariants;
import java.util.Collection;

/** The correct rules, which also compare each decision with that of every flawed variant. */
public final class ComparingRules extends ThreePhaseRules {
  private final FlawedVariants<ThreePhaseRules> variants;

  public ComparingRules(FlawedVariants<ThreePhaseRules> variants) {
    this.variants = variants.comparedBy(ComparingRules.class);
  }

  /**
   * Applies the correct rule, and always records that its flawed variant would behave differently:
   * some crashes lose a pre-commit that is acknowledged before it is durable.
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
