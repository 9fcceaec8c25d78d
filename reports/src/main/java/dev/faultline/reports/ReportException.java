package dev.faultline.reports;

/**
 * Thrown when a report cannot be produced. The message is one sentence for the user. It never
 * affects the run's verdict.
 */
public final class ReportException extends RuntimeException {
  private static final long serialVersionUID = 1;

  ReportException(String message, Throwable cause) {
    super(message, cause);
  }
}
