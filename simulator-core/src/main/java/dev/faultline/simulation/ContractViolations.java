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

  /** Creates a collector for violations found before the first event. */
  ContractViolations() {
    this(0, 0);
  }

  /** Creates a collector for violations found at the given time and event. */
  ContractViolations(long time, long event) {
    this.time = time;
    this.event = event;
  }

  /**
   * Calls user code, and records a violation if it throws or returns null.
   *
   * @param target the object whose method is called
   * @param fallback the fallback value after a violation
   */
  <T> T call(Object target, String method, Supplier<? extends @Nullable T> invocation, T fallback) {
    try {
      return callOrReject(target, method, invocation, fallback);
    } catch (IllegalArgumentException thrown) {
      threw(target, method, thrown);
      return fallback;
    }
  }

  /**
   * Like {@link #call}, but lets an {@link IllegalArgumentException} propagate, because that is how
   * a protocol rejects its input.
   */
  <T> T callOrReject(
      Object target, String method, Supplier<? extends @Nullable T> invocation, T fallback) {
    try {
      T result = invocation.get();
      if (result != null) {
        return result;
      }
      String what = returnedNull(target, method);
      add(what, new Violation("exception", what, time, event, List.of(), Optional.empty()));
    } catch (IllegalArgumentException refusal) {
      throw refusal;
    } catch (Throwable thrown) { // Whatever it is, it comes from the protocol.
      threw(target, method, thrown);
    }
    return fallback;
  }

  private void threw(Object target, String method, Throwable thrown) {
    String name = name(target, method);
    add(name, Violation.thrown(name + " threw " + thrown, thrown, time, event));
  }

  private void add(String key, Violation violation) {
    byMethod.putIfAbsent(key, violation);
  }

  /** Returns the violations in order of discovery. */
  List<Violation> all() {
    return List.copyOf(byMethod.values());
  }

  /** Returns the message for a method that returned null. */
  static String returnedNull(Object target, String method) {
    return name(target, method) + " returned null";
  }

  private static String name(Object target, String method) {
    return target.getClass().getName() + "." + method + "()";
  }
}
