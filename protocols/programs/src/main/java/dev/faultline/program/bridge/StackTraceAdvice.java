package dev.faultline.program.bridge;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Removes the simulator's frames from the stack traces and stack walks of guests. */
public final class StackTraceAdvice {

  private static final String INITIALIZER = "<clinit>";
  private static final String BRIDGE = "dev.faultline.program.bridge.";

  private StackTraceAdvice() {}

  /** The frames are stored, because serialization reads the field. */
  @BytecodeAdvice(after = "java.lang.Throwable.getOurStackTrace")
  public static StackTraceElement[] ofThrowable(StackTraceElement[] frames, Throwable thrown) {
    if (frames.length == 0 || !InstrumentationHooks.isInGuest() || mayBeDefect(thrown, frames[0])) {
      return frames;
    }
    StackTraceElement[] visible = visible(frames);
    JdkInternals.stackTrace(thrown, visible);
    return visible;
  }

  @BytecodeAdvice(after = "java.lang.Thread.getStackTrace")
  public static StackTraceElement[] ofThread(StackTraceElement[] frames) {
    return InstrumentationHooks.isInGuest() ? visible(frames) : frames;
  }

  /** A stack walk skips the frames of reflection by default. */
  @BytecodeAdvice(after = "java.lang.StackStreamFactory.isReflectionFrame")
  public static boolean isSkipped(boolean isReflection, Class<?> type) {
    ClassLoader loader = type.getClassLoader();
    return isReflection
        || (InstrumentationHooks.isInGuest()
            && (isOfSimulator(loader == null ? null : loader.getName(), type.getName())
                || type.getName().equals("java.lang.VirtualThread")));
  }

  /** {@code getMethodName} has advice of its own, but {@code toString} reads the field. */
  @BytecodeAdvice(before = "java.lang.StackTraceElement.computeFormat")
  public static void restoreName(StackTraceElement frame) {
    if (InstrumentationHooks.isInGuest() && INITIALIZER.equals(frame.getMethodName())) {
      JdkInternals.methodName(frame, INITIALIZER);
    }
  }

  /** Without its frames, a defect of the simulator could not be found. */
  private static boolean mayBeDefect(Throwable thrown, StackTraceElement innermost) {
    return thrown instanceof RuntimeException
        && !(thrown instanceof UnsupportedOperationException)
        && isOfSimulator(innermost);
  }

  private static StackTraceElement[] visible(StackTraceElement[] frames) {
    StackTraceElement[] visible = new StackTraceElement[depthOfTask(frames)];
    int count = 0;
    for (int i = 0; i < visible.length; i++) {
      if (!isOfSimulator(frames[i])) {
        visible[count++] = frames[i];
      }
    }
    return Arrays.copyOf(visible, count);
  }

  /** Returns the number of frames without those that start the thread, and that call main. */
  private static int depthOfTask(StackTraceElement[] frames) {
    int depth = frames.length - 1;
    if (depth < 0 || !frames[depth].getClassName().equals("java.lang.VirtualThread")) {
      return frames.length;
    }
    while (depth > 0 && isOfSimulator(frames[depth - 1])) {
      depth--;
    }
    if (depth > 1 && isOfSimulator(frames[depth - 2])) {
      for (int i = depth - 1; i >= 0; i--) {
        if (frames[i].getModuleName() == null && !isOfSimulator(frames[i])) {
          return i + 1;
        }
      }
    }
    return depth;
  }

  private static boolean isOfSimulator(StackTraceElement frame) {
    return isOfSimulator(frame.getClassLoaderName(), frame.getClassName())
        || frame.getMethodName().startsWith(InstrumentationHooks.PREFIX);
  }

  private static boolean isOfSimulator(@Nullable String loader, String className) {
    return className.startsWith("app".equals(loader) ? "dev.faultline." : BRIDGE);
  }
}
