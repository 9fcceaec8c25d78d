package dev.faultline.protocols.exclusion;

/** What holders and resources send. */
public sealed interface ResourceMessage {
  /** Whom it is from, or for. */
  Tenure tenure();

  /**
   * @param token of the lock; 0 from locks that have none
   */
  record ReadValue(Tenure tenure, String lock, long token) implements ResourceMessage {}

  /**
   * @param token of the lock; 0 from locks that have none
   */
  record WriteValue(Tenure tenure, String lock, long token, long value)
      implements ResourceMessage {}

  record ValueIs(Tenure tenure, long value) implements ResourceMessage {}

  record ValueWritten(Tenure tenure) implements ResourceMessage {}

  /** A later holder was there; nothing of this tenure was written, or ever will be. */
  record TokenRefused(Tenure tenure) implements ResourceMessage {}
}
