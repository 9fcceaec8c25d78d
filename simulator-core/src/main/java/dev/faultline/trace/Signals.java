package dev.faultline.trace;

/** The handlers that a node's kernel starts. In a trace their kind is that of timers. */
public final class Signals {
  public static final String STOP = "stop signal";
  public static final String REFUSED = "connection refused";
  public static final String DISCONNECTED = "connection lost";

  private Signals() {}

  /** Whether the type of such an event is one of these, and not the name of a timer. */
  public static boolean include(String type) {
    return type.equals(STOP) || type.equals(REFUSED) || type.equals(DISCONNECTED);
  }
}
