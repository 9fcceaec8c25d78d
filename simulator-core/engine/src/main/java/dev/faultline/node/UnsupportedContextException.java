package dev.faultline.node;

/** A node needs a part of the simulator that its {@link Context} does not lead to. */
public final class UnsupportedContextException extends IllegalArgumentException {
  public UnsupportedContextException(String message) {
    super(message);
  }
}
