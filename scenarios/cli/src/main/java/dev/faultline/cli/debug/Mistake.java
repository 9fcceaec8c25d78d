package dev.faultline.cli.debug;

/** Something that cannot be done, in one line for whoever asked for it. */
class Mistake extends RuntimeException {
  private static final long serialVersionUID = 1;

  Mistake(String line) {
    super(line);
  }

  /** The line. */
  String line() {
    return String.valueOf(getMessage());
  }
}
