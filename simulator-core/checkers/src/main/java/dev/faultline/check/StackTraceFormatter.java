package dev.faultline.check;

import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** Formats stack traces identically on every JVM, with user frames but no simulator frames. */
final class StackTraceFormatter {
  private static final int MAX_FRAMES = 20;
  private static final int MAX_CAUSES = 10;

  /** The simulator classes that call user code; a trace is cut at the first of them. */
  private static final Set<String> CALLERS =
      Set.of(
          "dev.faultline.node.HandlerRunner",
          "dev.faultline.node.Machine",
          "dev.faultline.check.InvariantRunner",
          "dev.faultline.simulation.ContractViolations",
          "dev.faultline.simulation.GuardedDeployment",
          "dev.faultline.simulation.GuardedProtocol");

  /** Frames of these packages are dropped from the top of a trace that the simulator threw. */
  private static final List<String> CALLED =
      List.of(
          "dev.faultline.node.",
          "dev.faultline.disk.",
          "dev.faultline.workload.",
          "dev.faultline.outside.",
          "java.");

  private StackTraceFormatter() {}

  static String of(Throwable thrown) {
    StringBuilder text = new StringBuilder();
    int causes = 0;
    for (Throwable each = thrown; each != null && causes < MAX_CAUSES; each = each.getCause()) {
      text.append(of((causes++ == 0 ? "" : "caused by ") + each, each));
    }
    return text.toString();
  }

  /** Formats a heading followed by the stack trace of {@code place}. */
  static String of(String heading, Throwable place) {
    StringBuilder text = new StringBuilder(heading).append('\n');
    frames(Arrays.asList(place.getStackTrace())).stream()
        .limit(MAX_FRAMES)
        .forEach(frame -> text.append("  at ").append(frame).append('\n'));
    return text.toString();
  }

  private static List<StackTraceElement> frames(List<StackTraceElement> stack) {
    List<StackTraceElement> program =
        stack.stream().takeWhile(frame -> !CALLERS.contains(frame.getClassName())).toList();
    List<StackTraceElement> caller =
        program.stream().dropWhile(StackTraceFormatter::isCalled).toList();
    boolean thrownBySimulator =
        program.stream()
            .limit(program.size() - caller.size())
            .anyMatch(frame -> frame.getClassName().startsWith("dev.faultline."));
    return thrownBySimulator ? caller : program;
  }

  /** Returns whether a frame is of the simulator, the JDK, or a method added by instrumentation. */
  private static boolean isCalled(StackTraceElement frame) {
    return CALLED.stream().anyMatch(frame.getClassName()::startsWith)
        || frame.getMethodName().startsWith("faultline$");
  }
}
