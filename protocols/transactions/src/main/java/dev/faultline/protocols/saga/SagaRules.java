package dev.faultline.protocols.saga;

import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.StepRules;
import dev.faultline.protocols.durable.StableLog;
import java.util.Collection;
import java.util.List;

/**
 * The rules of sagas, one method each, with their sources: Garcia-Molina and Salem 1987 (GS) and
 * Richardson 2018, chapter 4. A flawed variant overrides the one rule that it breaks.
 */
public class SagaRules extends StepRules {
  /**
   * Makes a step's completion durable before the saga continues. After a crash, only the log shows
   * which steps to compensate (GS, section 4).
   *
   * @param next continues the saga
   */
  protected void whenWritten(StableLog<?> log, Runnable next) {
    log.sync(next);
  }

  /**
   * Returns the steps to compensate: exactly those that may have been executed (GS, section 4).
   *
   * @param asked the steps that were requested and not refused
   */
  protected List<String> toUndo(Plan plan, Collection<String> asked) {
    return plan.steps().stream()
        .filter(step -> step.undo().isPresent() && asked.contains(step.name()))
        .map(Step::name)
        .toList();
  }
}
