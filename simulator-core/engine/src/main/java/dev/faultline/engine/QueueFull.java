package dev.faultline.engine;

/** Thrown when too many events are pending. It is a limit of the run, not a bug in the handler. */
public final class QueueFull extends Error {
  private static final long serialVersionUID = 1;

  QueueFull(int pending) {
    super("more than " + pending + " events are pending");
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
