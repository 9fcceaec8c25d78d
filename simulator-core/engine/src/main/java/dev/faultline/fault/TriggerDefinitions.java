package dev.faultline.fault;

import dev.faultline.trace.Fact;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * A scenario section that defines triggers. A fault refers to one by its name, as it does to a
 * fact, so {@link StartCondition} and {@link FaultRule.Trigger} need no further subtype.
 */
public interface TriggerDefinitions {
  /**
   * Returns the condition of each trigger by name, for one run. A condition sees every fact that is
   * not silent, and may keep state; the trigger occurs at the node of each fact that it accepts.
   */
  SortedMap<String, Predicate<Fact>> triggers();
}
