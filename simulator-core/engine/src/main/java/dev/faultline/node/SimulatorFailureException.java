package dev.faultline.node;

/**
 * Thrown by a handler when the simulator or its machine has failed. It aborts the run, and is no
 * violation.
 */
public final class SimulatorFailureException extends RuntimeException {

  public SimulatorFailureException(String message, Throwable cause) {
    super(message, cause);
  }
}
