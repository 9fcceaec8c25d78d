package dev.faultline.program.loader;

import dev.faultline.program.bridge.GeneratedClassAdvice;
import dev.faultline.program.bridge.JdkInternals;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The named classes that processes have defined in one application class loader. A process that
 * defines the same bytes as an earlier one gets that one's class, which has been reset.
 */
final class GeneratedClasses {

  private final Map<String, Class<?>> types = new HashMap<>();
  private final Map<String, byte[]> originals = new HashMap<>();
  private int undefined;

  void add(Class<?> type, byte[] original) {
    types.put(type.getName(), type);
    originals.put(type.getName(), original);
    JdkInternals.generatedState(type, GeneratedClassAdvice.UNINITIALIZED);
  }

  /** Returns the class of this name that only an earlier process has defined. */
  Optional<Class<?>> undefined(String name) {
    return Optional.<Class<?>>ofNullable(types.get(name))
        .filter(type -> JdkInternals.generatedState(type) == GeneratedClassAdvice.UNDEFINED);
  }

  /** Defines such a class again; returns false if its bytes differ. */
  boolean redefine(Class<?> type, byte[] original, @Nullable ProtectionDomain domain) {
    if (!Arrays.equals(original, originals.get(type.getName()))) {
      return false;
    }
    JdkInternals.protectionDomain(type, domain);
    JdkInternals.generatedState(type, GeneratedClassAdvice.UNINITIALIZED);
    undefined--;
    return true;
  }

  int countUndefined() {
    return undefined;
  }

  boolean contains(Class<?> type) {
    return types.containsKey(type.getName());
  }

  void undefineAll() {
    for (Class<?> type : types.values()) {
      JdkInternals.protectionDomain(type, null);
      JdkInternals.generatedState(type, GeneratedClassAdvice.UNDEFINED);
    }
    undefined = types.size();
  }
}
