package dev.faultline.fault;

import java.util.List;

/**
 * The faults of a run in which none took place, although none depends on chance.
 *
 * <p>A fault takes place when it begins, even if the system is indifferent to it, as to a clock
 * jump. A fault on single messages begins with the first that it matches, and an admin command has
 * to complete.
 *
 * @param faults in the scenario's order; each reason ends with what to change
 */
public record UntestedFaults(List<IdleFault> faults) {
  public UntestedFaults {
    faults = List.copyOf(faults);
  }
}
