package dev.faultline.scenario;

import dev.faultline.values.NodeId;
import dev.faultline.values.Varied;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls methods of a configuration that may violate their contracts. There is no run yet that could
 * report it, so a method that throws or returns null causes a {@link ScenarioException} that names
 * the method.
 */
public final class ConfigContracts {
  private ConfigContracts() {}

  /** Returns the alternative values of a setting, which may be none. */
  public static List<? extends Varied> variants(Varied setting, List<NodeId> servers) {
    return callForList(setting, "variants", () -> setting.variants(servers));
  }

  /** Returns the error for a method that violated its contract. */
  public static ScenarioException violation(Object target, String method, String problem) {
    return new ScenarioException(target.getClass().getName() + "." + method + "() " + problem);
  }

  static <T> List<T> callForList(Object target, String method, Supplier<List<T>> invocation) {
    List<T> result = call(target, method, invocation);
    if (result.stream().anyMatch(Objects::isNull)) {
      throw violation(target, method, "returned a list that contains null");
    }
    return result;
  }

  static <T> T call(Object target, String method, Supplier<? extends @Nullable T> invocation) {
    T result;
    try {
      result = invocation.get();
    } catch (Exception | AssertionError | LinkageError | StackOverflowError thrown) {
      ScenarioException error = violation(target, method, "threw " + thrown);
      error.initCause(thrown);
      throw error;
    }
    if (result == null) {
      throw violation(target, method, "returned null");
    }
    return result;
  }
}
