package dev.faultline.outside;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Optional;

/** The calls that lead from a handler out of the simulation, the innermost first. */
final class Trail {
  private static final StackWalker WALKER =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  /** Where the code of a node is called. */
  private static final String HANDLER = "dev.faultline.node.Machine";

  private static final String OURS = Trail.class.getPackageName() + ".";

  /** What writes logs may look at the clock and have threads, for nothing comes back from it. */
  private static final List<String> LOGGING =
      List.of(
          "org.slf4j.",
          "ch.qos.logback.",
          "org.apache.logging.",
          "org.apache.log4j.",
          "org.apache.commons.logging.",
          "org.jboss.logging.",
          "org.jboss.logmanager.",
          "java.util.logging.");

  private static final List<String> SHARED =
      List.of("java.util.concurrent.ForkJoin", "java.util.concurrent.CompletableFuture");

  private final List<StackFrame> frames;

  /** How many of them are the JDK's own, before the first of a program. */
  private final int inJdk;

  private Trail(List<StackFrame> frames) {
    this.frames = frames;
    this.inJdk = (int) frames.stream().takeWhile(Trail::isOfJdk).count();
  }

  /** The way to here. */
  static Trail here() {
    return new Trail(
        WALKER.walk(all ->
            all.takeWhile(frame -> !frame.getClassName().equals(HANDLER))
                .filter(frame -> !isOurs(frame))
                .toList()));
  }

  private static boolean isOurs(StackFrame frame) {
    return frame.getClassName().startsWith(OURS)
        || frame.getMethodName().startsWith(Bridges.PREFIX);
  }

  private static boolean isOfJdk(StackFrame frame) {
    ClassLoader loader = frame.getDeclaringClass().getClassLoader();
    return loader == null || loader == ClassLoader.getPlatformClassLoader();
  }

  /**
   * Can it change nothing of a run? Logs are for people, and a class is initialized once, in
   * whichever run needs it first.
   */
  boolean isHarmless() {
    return caller().isEmpty()
        || frames.stream()
            .anyMatch(frame -> frame.getMethodName().equals("<clinit>") || isLogging(frame));
  }

  private static boolean isLogging(StackFrame frame) {
    return isLogging(frame.getClassName());
  }

  /** Does a class belong to a library that writes logs, or to a copy of one in another package? */
  static boolean isLogging(String className) {
    return LOGGING.stream()
        .anyMatch(each -> className.startsWith(each) || className.contains("." + each));
  }

  /** The innermost frame of a program. */
  Optional<StackFrame> caller() {
    return frames.stream().skip(inJdk).findFirst();
  }

  /**
   * Does the JDK make a thread by itself, for what it was asked to do? Those that all programs of a
   * JVM share are left out: whether there are any already depends on what it did before.
   */
  boolean isThreadOfJdk() {
    List<StackFrame> jdk = frames.subList(0, inJdk);
    return !jdk.isEmpty()
        && !isConstructorOfThread(jdk.getLast())
        && jdk.stream()
            .noneMatch(frame -> SHARED.stream().anyMatch(frame.getClassName()::startsWith));
  }

  private static boolean isConstructorOfThread(StackFrame frame) {
    return frame.getDeclaringClass() == Thread.class && frame.getMethodName().equals("<init>");
  }

  /**
   * Who calls what: {@code org.lib.Foo.bar (Foo.java:52) calls System.nanoTime()}.
   *
   * @param call what is called when it is not on the stack
   */
  String tell(String call) {
    String what = inJdk == 0 ? call : call(frames.get(inJdk - 1));
    String place =
        caller()
            .filter(frame -> frame.getFileName() != null)
            .map(frame -> " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")")
            .orElse("");
    return method() + place + " calls " + what;
  }

  /** The method of a program that calls: {@code org.lib.Foo.bar}. */
  String method() {
    return caller().map(frame -> frame.getClassName() + "." + frame.getMethodName()).orElse("");
  }

  private static String call(StackFrame frame) {
    String name = frame.getClassName();
    String type = name.substring(name.lastIndexOf('.') + 1).replace('$', '.');
    return frame.getMethodName().equals("<init>")
        ? "new " + type + "()"
        : type + "." + frame.getMethodName() + "()";
  }
}
