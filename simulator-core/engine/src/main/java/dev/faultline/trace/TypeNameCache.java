package dev.faultline.trace;

import dev.faultline.values.PerClassCache;
import java.util.HashMap;
import java.util.Map;

/** A per-run cache of {@link TypeName}s, so that each name is hashed once. */
public final class TypeNameCache {
  private final Map<String, TypeName> known = new HashMap<>();
  private final PerClassCache<TypeName> classes = new PerClassCache<>(TypeName::of);

  public TypeName of(Class<?> type) {
    return classes.get(type);
  }

  public TypeName of(String name) {
    return known.computeIfAbsent(name, TypeName::of);
  }
}
