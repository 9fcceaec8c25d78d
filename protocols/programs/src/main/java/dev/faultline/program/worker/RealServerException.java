package dev.faultline.program.worker;

/** A real server cannot be run. The message is for the user, and needs no stack. */
public final class RealServerException extends RuntimeException {
  /** A worker prints the message and exits with this status. */
  public static final int EXIT_STATUS = 70;

  private static final long serialVersionUID = 1;

  RealServerException(String message, Throwable cause) {
    super(message, cause);
  }
}
