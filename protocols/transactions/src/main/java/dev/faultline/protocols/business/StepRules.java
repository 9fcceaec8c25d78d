package dev.faultline.protocols.business;

import dev.faultline.protocols.business.StepLedger.State;
import java.util.Collection;
import java.util.Optional;

/**
 * The rules for executing and compensating steps, one method each. A flawed variant overrides the
 * rule that it breaks.
 */
public class StepRules {
  /**
   * A step is idempotent: it is executed once, however often it is requested (Richardson 2018,
   * section 3.3.6), and never after it was compensated or refused.
   *
   * @param before the state of the step, if it has one
   */
  public boolean mayCarryOut(Optional<State> before) {
    return before.isEmpty();
  }

  /**
   * Returns whether a compensation refunds: only for an executed step, and only once. A
   * compensation can arrive for a step that never ran (an "empty rollback" in Apache Seata).
   *
   * @param before the state of the step, if it has one
   */
  public boolean givesBack(Optional<State> before) {
    return before.filter(state -> state == State.DONE || state == State.STUCK).isPresent();
  }

  /**
   * Returns whether an isolation countermeasure is applied.
   *
   * @param chosen the configured countermeasures
   */
  public boolean takes(Countermeasure measure, Collection<Countermeasure> chosen) {
    return chosen.contains(measure);
  }
}
