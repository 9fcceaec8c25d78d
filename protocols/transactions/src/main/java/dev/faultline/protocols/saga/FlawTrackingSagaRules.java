package dev.faultline.protocols.saga;

import dev.faultline.protocols.business.Countermeasure;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.StepLedger.State;
import dev.faultline.protocols.durable.StableLog;
import dev.faultline.simulation.flaw.FlawedVariants;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The correct rules, which also report each flaw that would have decided differently. */
public final class FlawTrackingSagaRules extends SagaRules {
  private final FlawedVariants<SagaRules> variants;

  public FlawTrackingSagaRules(FlawedVariants<SagaRules> variants) {
    this.variants = variants.comparedBy(FlawTrackingSagaRules.class);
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
  public boolean takes(Countermeasure measure, Collection<Countermeasure> chosen) {
    return variants.compare(
        "takes", super.takes(measure, chosen), rules -> rules.takes(measure, chosen));
  }

  /**
   * Always reports that the flaw may change the run, because a crash could lose the record of a
   * completed step.
   */
  @Override
  protected void whenWritten(StableLog<?> log, Runnable next) {
    variants.differAt("whenWritten");
    super.whenWritten(log, next);
  }

  @Override
  protected List<String> toUndo(Plan plan, Collection<String> asked) {
    return variants.compare(
        "toUndo", super.toUndo(plan, asked), rules -> rules.toUndo(plan, asked));
  }
}
