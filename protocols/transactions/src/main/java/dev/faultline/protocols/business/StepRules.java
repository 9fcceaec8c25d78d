package dev.faultline.protocols.business;

import dev.faultline.protocols.business.Books.State;
import java.util.Collection;
import java.util.Optional;

/**
 * What a service keeps to that takes part in long transactions, one method for each rule. A flawed
 * variant overrides the one that it breaks.
 */
public class StepRules {
  /**
   * A step is carried out once, however often it is asked for (Richardson 2018, section 3.3.6). One
   * that was undone before it came, or that was refused, never is.
   *
   * @param before what became of it so far
   */
  public boolean mayCarryOut(Optional<State> before) {
    return before.isEmpty();
  }

  /**
   * Undoing gives back what was taken, and once: whoever asks for it may not know whether the step
   * was ever carried out. Apache Seata's documentation calls that an empty rollback.
   *
   * @param before what became of the step so far
   */
  public boolean givesBack(Optional<State> before) {
    return before.filter(state -> state == State.DONE || state == State.STUCK).isPresent();
  }

  /**
   * Is something done about orders that see each other half done?
   *
   * @param chosen what the business wants to be done
   */
  public boolean takes(Countermeasure measure, Collection<Countermeasure> chosen) {
    return chosen.contains(measure);
  }
}
