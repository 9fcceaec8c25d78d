package dev.faultline.simulation;

import dev.faultline.check.Violation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects a protocol's contract violations outside its node handlers: methods that throw or return
 * null. Each method is reported once.
 */
final class ContractViolations {
  private final long time;
  private final long event;
  private final Map<String, Violation> byMethod = new LinkedHashMap<>();

  ContractViolations() {
    this(0, 0);
  }

  ContractViolations(long time, long event) {
    this.time = time;
    this.event = event;
  }

  /** Calls user code; if it throws or returns null, records a violation and uses the fallback. */
  <T> T call(Object target, String method, Supplier<? extends @Nullable T> invocation, T fallback) {
    try {
      return callOrReject(target, method, invocation, fallback);
    } catch (IllegalArgumentException thrown) {
      threw(target, method, thrown);
      return fallback;
    }
  }

  /** Like {@link #call}, but rethrows an {@link IllegalArgumentException}, which rejects input. */
  <T> T callOrReject(
      Object target, String method, Supplier<? extends @Nullable T> invocation, T fallback) {
    try {
      T result = invocation.get();
      if (result != null) {
        return result;
      }
      String what = returnedNull(target, method);
      byMethod.putIfAbsent(
          what, new Violation(Violation.EXCEPTION, what, time, event, List.of(), Optional.empty()));
    } catch (IllegalArgumentException refusal) {
      throw refusal;
    } catch (Throwable thrown) { // Whatever it is, it comes from the protocol.
      threw(target, method, thrown);
    }
    return fallback;
  }

  /** Calls user code whose result is not needed, and returns whether it returned a value. */
  boolean returnsValue(Object target, String method, Supplier<?> invocation) {
    return call(target, method, () -> invocation.get() == null ? null : true, false);
  }

  /** Adapts a call of a void method to {@link #call} and {@link #callOrReject}. */
  static Supplier<Boolean> ofVoid(Runnable invocation) {
    return () -> {
      invocation.run();
      return true;
    };
  }

  private void threw(Object target, String method, Throwable thrown) {
    String name = name(target, method);
    byMethod.putIfAbsent(name, Violation.thrown(name + " threw " + thrown, thrown, time, event));
  }

  /** Returns the violations in order of discovery. */
  List<Violation> all() {
    return List.copyOf(byMethod.values());
  }

  static String returnedNull(Object target, String method) {
    return name(target, method) + " returned null";
  }

  private static String name(Object target, String method) {
    return target.getClass().getName() + "." + method + "()";
  }
}
