package dev.faultline.histories.syntax;

/** A problem with one line of the input. */
public final class MalformedLineException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  private final long line;

  public MalformedLineException(long line, String problem) {
    super(problem);
    this.line = line;
  }

  public long line() {
    return line;
  }
}
