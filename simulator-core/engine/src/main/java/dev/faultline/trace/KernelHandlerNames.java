package dev.faultline.trace;

/** The names of handlers that the simulated kernel invokes. Traces list them as timer events. */
public final class KernelHandlerNames {
  public static final String STOP = "stop signal";
  public static final String REFUSED = "connection refused";
  public static final String DISCONNECTED = "connection lost";

  private KernelHandlerNames() {}

  /** Returns whether the type of a timer event is a signal rather than the name of a timer. */
  public static boolean include(String type) {
    return type.equals(STOP) || type.equals(REFUSED) || type.equals(DISCONNECTED);
  }
}
