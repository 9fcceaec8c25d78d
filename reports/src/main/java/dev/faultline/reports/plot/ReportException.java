package dev.faultline.reports.plot;

/** A report could not be produced. The message is for the user; the verdict is unaffected. */
public final class ReportException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean lacksFonts;

  public ReportException(String message, Throwable cause) {
    this(message, cause, false);
  }

  public ReportException(String message, Throwable cause, boolean lacksFonts) {
    super(message, cause);
    this.lacksFonts = lacksFonts;
  }

  /** Returns whether the reason is that this machine has no fonts. */
  public boolean lacksFonts() {
    return lacksFonts;
  }
}
