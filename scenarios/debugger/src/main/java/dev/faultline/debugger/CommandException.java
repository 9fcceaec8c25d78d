package dev.faultline.debugger;

/** A debugger command failed. The message is one line for the user. */
class CommandException extends RuntimeException {
  private static final long serialVersionUID = 1;

  CommandException(String line) {
    super(line);
  }
}
