package dev.faultline.program.kernel;

/** Thrown by a handler to let the intercepted method run as it is. */
public final class PassthroughSignal extends RuntimeException {
  public PassthroughSignal() {
    super(null, null, false, false);
  }
}
