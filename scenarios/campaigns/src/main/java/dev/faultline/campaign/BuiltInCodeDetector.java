package dev.faultline.campaign;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.loading.CoreModules;
import dev.faultline.values.BuiltInCode;
import java.util.List;

/** Tells the simulator and its built-in protocols from the code that users bring. */
final class BuiltInCodeDetector {
  private static final String OURS = "dev.faultline.";
  private static final List<String> PROTOCOLS_AND_LIBRARIES =
      List.of(BuiltInCode.PROTOCOLS_PACKAGE, "org.HdrHistogram.");

  private BuiltInCodeDetector() {}

  /**
   * Returns whether a thread is in the simulator, which has called no code of a user. Who called
   * the simulator does not matter.
   *
   * @param stack innermost frame first
   */
  static boolean isAllOf(List<StackTraceElement> stack) {
    List<StackTraceElement> called =
        stack.reversed().stream().dropWhile(frame -> !isSimulator(frame)).toList();
    return !called.isEmpty() && called.stream().allMatch(BuiltInCodeDetector::isBuiltIn);
  }

  private static boolean isBuiltIn(StackTraceElement frame) {
    String module = frame.getModuleName();
    return (module != null && (module.startsWith("java.") || module.startsWith("jdk.")))
        || PROTOCOLS_AND_LIBRARIES.stream().anyMatch(frame.getClassName()::startsWith)
        || isSimulator(frame);
  }

  /** A name does not suffice, because protocols that are written for tests share our packages. */
  private static boolean isSimulator(StackTraceElement frame) {
    if (!frame.getClassName().startsWith(OURS)) {
      return false;
    }
    // The class of a lambda cannot be loaded by its name, but the class around it can.
    String topLevel = frame.getClassName().replaceFirst("\\$.*", "");
    try {
      Class<?> type = Class.forName(topLevel, false, BuiltInCodeDetector.class.getClassLoader());
      return CoreModules.and(Scenario.class)
          .anyMatch(known -> known.getProtectionDomain() == type.getProtectionDomain());
    } catch (ClassNotFoundException onUsersClassPath) {
      return false;
    }
  }
}
