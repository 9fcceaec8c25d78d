package dev.faultline.fault;

/**
 * A fault in a scenario that had no effect in the whole run, so its case was not tested.
 *
 * @param id the id of the action or rule
 * @param label a short description: {@code "crash n1"}
 * @param why the reason: {@code "Truncated came once, not 4 times"}
 */
public record IdleFault(String id, String label, String why) {
  /** Returns whether the given fault record is a skipped occurrence of this fault or rule. */
  public boolean covers(FaultSpan span) {
    return !span.skipped().isEmpty() && includes(span);
  }

  /** Returns whether the given fault record is any occurrence of this fault or rule. */
  public boolean includes(FaultSpan span) {
    return span.id().equals(id) || FaultRule.idOf(span.id()).equals(id);
  }
}
