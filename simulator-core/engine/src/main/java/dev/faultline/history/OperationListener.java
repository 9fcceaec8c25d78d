package dev.faultline.history;

/**
 * A trace listener that also gets operations' outcomes, which a run without a history only counts.
 */
public interface OperationListener {
  /** Called once for each operation that a client began, also if it timed out. */
  void closed(Operation operation);
}
