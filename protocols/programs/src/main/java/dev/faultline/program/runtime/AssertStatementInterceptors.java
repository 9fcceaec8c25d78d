package dev.faultline.program.runtime;

import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.RunOriginalMethodException;
import dev.faultline.program.wire.ProcessSpec;
import dev.faultline.simulation.capability.FinalChecker;

/**
 * Enables {@code assert} statements in the process of a final check, as {@code -ea} does, because
 * it would otherwise pass by default. The loader's own setting would outlive the process.
 */
public record AssertStatementInterceptors(ProcessSpec spec) {

  @InterceptsJdkMethod("java.lang.Class.desiredAssertionStatus")
  boolean isEnabled(Class<?> type) {
    if (spec.host().equals(FinalChecker.NODE.name()) && isOfGuest(type)) {
      return true;
    }
    throw new RunOriginalMethodException();
  }

  private static boolean isOfGuest(Class<?> type) {
    return !type.getModule().isNamed()
        && type.getClassLoader() != AssertStatementInterceptors.class.getClassLoader();
  }
}
