package dev.faultline.fault;

import org.apiguardian.api.API;

/**
 * A fault that a scenario asks for and that did nothing in the whole run: what it was to test has
 * not been tested.
 *
 * @param id of the action or rule
 * @param label a few words: {@code "crash n1"}
 * @param why it did nothing: {@code "Truncated came once, not 4 times"}
 */
@API(status = API.Status.STABLE)
public record IdleFault(String id, String label, String why) {
  /** Is this one of the times when it did nothing? Those of a rule are numbered. */
  public boolean covers(FaultSpan span) {
    return !span.skipped().isEmpty()
        && (span.id().equals(id) || FaultRule.idOf(span.id()).equals(id));
  }
}
