package dev.faultline.outside;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Optional;

/** The stack frames from a handler to a nondeterministic call, innermost first. */
final class CallStack {
  private static final StackWalker WALKER =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  /** The classes that call a node's handlers, where the stack walk stops. */
  private static final List<String> CALLERS =
      List.of("dev.faultline.node.HandlerRunner", "dev.faultline.node.Machine");

  private static final String OURS = CallStack.class.getPackageName() + ".";

  /** Logging libraries may use clocks and threads, because they do not affect the run. */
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

  private static final List<String> JVM_WIDE_POOLS =
      List.of("java.util.concurrent.ForkJoin", "java.util.concurrent.CompletableFuture");

  private final List<StackFrame> frames;

  /** The number of innermost frames that belong to the JDK. */
  private final int jdkFrames;

  private CallStack(List<StackFrame> frames) {
    this.frames = frames;
    this.jdkFrames = (int) frames.stream().takeWhile(CallStack::isOfJdk).count();
  }

  static CallStack capture() {
    return new CallStack(
        WALKER.walk(all ->
            all.takeWhile(frame -> !CALLERS.contains(frame.getClassName()))
                .filter(frame -> !isOurs(frame))
                .toList()));
  }

  private static boolean isOurs(StackFrame frame) {
    return frame.getClassName().startsWith(OURS)
        || frame.getMethodName().startsWith(SyntheticBridgeMethods.PREFIX);
  }

  private static boolean isOfJdk(StackFrame frame) {
    ClassLoader loader = frame.getDeclaringClass().getClassLoader();
    return loader == null || loader == ClassLoader.getPlatformClassLoader();
  }

  /**
   * Returns whether the call cannot affect a run: it is logging, or class initialization, which
   * happens once in whichever run comes first.
   */
  boolean isHarmless() {
    return caller().isEmpty()
        || frames.stream()
            .anyMatch(frame ->
                frame.getMethodName().equals("<clinit>") || isLogging(frame.getClassName()));
  }

  /** Returns whether a class belongs to a logging library, or to a shaded copy of one. */
  static boolean isLogging(String className) {
    return LOGGING.stream()
        .anyMatch(each -> className.startsWith(each) || className.contains("." + each));
  }

  /** Returns the innermost frame outside the JDK. */
  Optional<StackFrame> caller() {
    return frames.stream().skip(jdkFrames).findFirst();
  }

  /**
   * Returns whether the JDK creates a thread internally. JVM-wide pools are excluded, because
   * whether they already have threads depends on what ran before.
   */
  boolean isJdkInternalThread() {
    List<StackFrame> jdk = frames.subList(0, jdkFrames);
    return !jdk.isEmpty()
        && !isConstructorOfThread(jdk.getLast())
        && jdk.stream()
            .noneMatch(frame -> JVM_WIDE_POOLS.stream().anyMatch(frame.getClassName()::startsWith));
  }

  private static boolean isConstructorOfThread(StackFrame frame) {
    return frame.getDeclaringClass() == Thread.class && frame.getMethodName().equals("<init>");
  }

  /** Describes a call: {@code org.lib.Foo.bar (Foo.java:52) calls System.nanoTime()}. */
  String describe(String call) {
    StackFrame entry = jdkFrames == 0 ? null : frames.get(jdkFrames - 1);
    String what = entry == null ? call : format(entry.getClassName(), entry.getMethodName());
    String place =
        caller()
            .filter(frame -> frame.getFileName() != null)
            .map(frame -> " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")")
            .orElse("");
    return method() + place + " calls " + what;
  }

  /** Returns the qualified name of the calling method: {@code org.lib.Foo.bar}. */
  String method() {
    return caller().map(frame -> frame.getClassName() + "." + frame.getMethodName()).orElse("");
  }

  /** Formats a call as in source code: {@code System.nanoTime()}, {@code new Date()}. */
  static String format(String className, String method) {
    String type = className.substring(className.lastIndexOf('.') + 1).replace('$', '.');
    return method.equals("<init>") ? "new " + type + "()" : type + "." + method + "()";
  }
}
