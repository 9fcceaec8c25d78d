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
   * The log knows what was done before anybody acts on it: after a crash, nobody else could tell
   * which steps there are to undo (GS, section 4).
   *
   * @param next goes on with the order
   */
  protected void whenWritten(StableLog<?> log, Runnable next) {
    log.sync(next);
  }

  /**
   * Whatever was asked for may have happened, and is undone; nothing else is (GS, section 4).
   *
   * @param asked the steps that services were asked for and have not refused
   */
  protected List<String> toUndo(Plan plan, Collection<String> asked) {
    return plan.steps().stream()
        .filter(step -> step.undo().isPresent() && asked.contains(step.name()))
        .map(Step::name)
        .toList();
  }
}
