package dev.faultline.reports;

/** A report could not be produced. The message is for the user; the verdict is unaffected. */
public final class ReportException extends RuntimeException {
  private static final long serialVersionUID = 1;

  ReportException(String message, Throwable cause) {
    super(message, cause);
  }
}
