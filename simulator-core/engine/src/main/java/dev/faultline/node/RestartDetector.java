package dev.faultline.node;

/** Lets a model start a run with volatile state, such as a warm cache, that a restart loses. */
public final class RestartDetector {
  private RestartDetector() {}

  /** Returns whether this context, which must not be embedded, is that of a restarted node. */
  public static boolean isRestart(Context<?> context) {
    return context instanceof NodeIncarnationContext<?> own && own.machine().incarnation() > 1;
  }
}
