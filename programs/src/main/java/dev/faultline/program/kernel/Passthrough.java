package dev.faultline.program.kernel;

/** Thrown by a handler to let the intercepted method run as it is. */
public final class Passthrough extends RuntimeException {
  public Passthrough() {
    super(null, null, false, false);
  }
}
