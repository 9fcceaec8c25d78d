package dev.faultline.program.kernel;

import dev.faultline.program.bridge.InstrumentationHooks;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats guests' stack traces without the simulator's frames. */
public final class GuestStackTraceFormatter {

  private static final int MAX_FRAMES = 200;
  private static final int MAX_CAUSES = 10;

  private GuestStackTraceFormatter() {}

  public static String of(GuestThread thread) {
    return format("thread \"" + thread.visible().getName() + "\"", thread.virtual.getStackTrace());
  }

  public static String of(Throwable thrown) {
    StringJoiner text = new StringJoiner("caused by ");
    StackTraceElement[] enclosing = {};
    for (Throwable each :
        Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES).toList()) {
      StackTraceElement[] frames = each.getStackTrace();
      text.add(format(each.toString(), withoutShared(frames, enclosing)));
      enclosing = frames;
    }
    return text.toString();
  }

  /** Of the frames that a cause shares with its enclosing exception, keeps only the innermost. */
  private static StackTraceElement[] withoutShared(
      StackTraceElement[] frames, StackTraceElement[] enclosing) {
    int own = frames.length;
    for (int i = enclosing.length;
        i > 0 && own > 0 && frames[own - 1].equals(enclosing[i - 1]);
        i--) {
      own--;
    }
    return Arrays.copyOf(frames, Math.min(own + 1, frames.length));
  }

  public static String current() {
    GuestThread thread = GuestThread.of(Thread.currentThread());
    return thread == null ? "" : of(thread);
  }

  /** Returns the calling thread's frames up to the first one of the guest. */
  static List<StackTraceElement> upToGuest() {
    List<StackTraceElement> frames = visible(new Throwable().getStackTrace()).toList();
    return frames.stream()
        .limit(frames.stream().takeWhile(frame -> frame.getModuleName() != null).count() + 1)
        .toList();
  }

  /** Returns the innermost frame of the guest in the calling thread. */
  public static String caller() {
    return upToGuest().stream()
        .reduce((inner, outer) -> outer)
        .map(GuestStackTraceFormatter::format)
        .orElse("the JDK");
  }

  /** Returns the name of the class that called the innermost method of the guest. */
  public static String callerOfLibrary() {
    return visible(new Throwable().getStackTrace())
        .filter(frame -> frame.getModuleName() == null)
        .skip(1)
        .findFirst()
        .map(StackTraceElement::getClassName)
        .orElse("");
  }

  private static String format(String heading, StackTraceElement[] frames) {
    return shown(frames)
        .map(frame -> "  at " + format(frame) + "\n")
        .collect(Collectors.joining("", heading + "\n", ""));
  }

  /** Of the innermost frames of the JDK, only the method that the guest called is of interest. */
  static Stream<StackTraceElement> shown(StackTraceElement[] frames) {
    long inJdk = visible(frames).takeWhile(frame -> frame.getModuleName() != null).count();
    return visible(frames)
        .skip(inJdk == visible(frames).count() ? 0 : Math.max(0, inJdk - 1))
        .limit(MAX_FRAMES);
  }

  /** The JDK's line numbers are left out, because they differ between its updates. */
  static String format(StackTraceElement frame) {
    boolean hasLine = frame.getModuleName() == null && frame.getLineNumber() > 0;
    return method(frame)
        + "("
        + frame.getFileName()
        + (hasLine ? ":" + frame.getLineNumber() : "")
        + ")";
  }

  static String method(StackTraceElement frame) {
    return frame.getClassName() + "." + frame.getMethodName();
  }

  private static Stream<StackTraceElement> visible(StackTraceElement[] frames) {
    return Stream.of(frames)
        .filter(frame ->
            !"app".equals(frame.getClassLoaderName())
                && !frame.getClassName().startsWith(InstrumentationHooks.class.getPackageName())
                && !frame.getClassName().equals("java.lang.VirtualThread")
                && !frame.getClassName().startsWith("jdk.internal.reflect.")
                && !method(frame).equals("java.lang.Thread.getStackTrace"));
  }
}
