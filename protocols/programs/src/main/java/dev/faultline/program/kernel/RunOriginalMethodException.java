package dev.faultline.program.kernel;

/** Thrown by a handler to let the intercepted method run as it is. */
public final class RunOriginalMethodException extends RuntimeException {
  public RunOriginalMethodException() {
    super(null, null, false, false);
  }
}
