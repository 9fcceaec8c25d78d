package dev.faultline.history;

/** How a business transaction, such as an order, ended for its customer. */
public enum BusinessOutcome {
  /** Every step is done. */
  COMPLETED("completed", "completed", OperationClass.SUCCEEDED),
  /** A step refused the transaction, and the earlier steps were compensated. */
  REFUSED("refused", "refused by a step", OperationClass.REFUSED),
  /** The transaction was given up and compensated because a service did not answer in time. */
  COMPENSATED("compensated", "compensated after a timeout", OperationClass.TIMED_OUT),
  /**
   * A compensation failed, so some effects of the transaction remain until an operator resumes it.
   */
  SET_ASIDE("setAside", "set aside", OperationClass.FAILED);

  private final String key;
  private final String label;
  private final OperationClass operationClass;

  BusinessOutcome(String key, String label, OperationClass operationClass) {
    this.key = key;
    this.label = label;
    this.operationClass = operationClass;
  }

  /** Returns the name used in scenarios and JSON, such as {@code setAside}. */
  public String key() {
    return key;
  }

  /** Returns the label printed after a count, such as {@code set aside}. */
  public String label() {
    return label;
  }

  /**
   * Returns how an operation with this outcome is counted: as succeeded, refused, timed out or
   * failed.
   */
  public OperationClass operationClass() {
    return operationClass;
  }
}
