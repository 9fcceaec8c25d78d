package dev.faultline.protocols.exclusion;

/** The messages between lock holders and resources. */
public sealed interface ResourceMessage {
  Tenure tenure();

  /** Reads the number that a lock guards; the fencing token is 0 if the lock has no tokens. */
  record ReadValue(Tenure tenure, String lock, long token) implements ResourceMessage {}

  /** Writes the number that a lock guards; the fencing token is 0 if the lock has no tokens. */
  record WriteValue(Tenure tenure, String lock, long token, long value)
      implements ResourceMessage {}

  record ValueIs(Tenure tenure, long value) implements ResourceMessage {}

  record ValueWritten(Tenure tenure) implements ResourceMessage {}

  /** The resource has seen a later holder. No write of this acquisition was or will be stored. */
  record TokenRefused(Tenure tenure) implements ResourceMessage {}
}
