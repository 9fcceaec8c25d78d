package dev.faultline.trace;

import dev.faultline.values.ClassTable;
import java.util.HashMap;
import java.util.Map;

/** The names that a run uses again and again, each hashed once. */
public final class TypeNames {
  private final Map<String, TypeName> known = new HashMap<>();
  private final ClassTable<TypeName> classes = new ClassTable<>(TypeName::of);

  /** The simple name of a class. */
  public TypeName of(Class<?> type) {
    return classes.get(type);
  }

  /** A name with its hash. */
  public TypeName of(String name) {
    return known.computeIfAbsent(name, TypeName::of);
  }
}
