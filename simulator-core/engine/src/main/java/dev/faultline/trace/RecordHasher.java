package dev.faultline.trace;

import dev.faultline.values.ClassValues;
import dev.faultline.values.Foreign;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the records of one class. It starts by reading component by component, and after many
 * records switches to a single method handle, which the JIT compiles as a whole. That handle
 * inlines the handles of the component classes seen so far, so nested records need no lookup.
 */
final class RecordHasher {
  private static final ClassValue<RecordHasher> HASHERS =
      ClassValues.of(type -> new RecordHasher(RecordShape.of(type)));

  /** The records to hash before building a single method handle; it pays off only in long runs. */
  private static final int COMPILE_THRESHOLD = 5_000;

  /** The number of runtime classes per record component that get a fast path. */
  private static final int PROFILED_CLASSES = 3;

  /** The maximum depth of inlining, which is bounded because record types can be recursive. */
  private static final int MAX_INLINE_DEPTH = 2;

  private static final MethodType HASH = MethodType.methodType(long.class, Object.class);

  /** The types that have a method of their own in {@link StructuralHash}. */
  private static final Map<Class<?>, String> SIMPLE =
      Map.of(
          String.class, "ofText",
          NodeId.class, "ofNode",
          Duration.class, "ofDuration",
          Enum.class, "ofConstant",
          boolean.class, "ofBoolean");

  private final RecordShape shape;

  /** The first runtime classes seen for each component. */
  private final @Nullable Class<?>[][] seen;

  private int hashed;
  private @Nullable MethodHandle compiled;

  private RecordHasher(RecordShape shape) {
    this.shape = shape;
    this.seen = new Class<?>[shape.size()][PROFILED_CLASSES];
  }

  /** Returns the hasher for a record class; throws {@link IllegalArgumentException} for others. */
  static RecordHasher of(Class<?> type) {
    return HASHERS.get(type);
  }

  /**
   * Returns the deep hash of a record. Threads may race to count, profile and compile; every
   * outcome gives the same hash.
   *
   * @throws IllegalArgumentException if a component has no deterministic hash
   */
  long hash(Object record) {
    MethodHandle whole = compiled;
    if (whole == null) {
      return byComponent(record);
    }
    try {
      return (long) whole.invokeExact(record);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("cannot access the components of a record", e);
    }
  }

  private long byComponent(Object record) {
    long hash = shape.typeKey();
    for (int i = 0; i < shape.size(); i++) {
      hash =
          Hash.combine(
              hash,
              shape.isIntegral(i)
                  ? shape.readLong(record, i)
                  : hashAndProfile(shape.read(record, i), i));
    }
    if (++hashed >= COMPILE_THRESHOLD) {
      compiled = compile(MAX_INLINE_DEPTH);
    }
    return hash;
  }

  private long hashAndProfile(@Nullable Object value, int component) {
    long hash = StructuralHash.ofValue(value);
    @Nullable Class<?>[] classes = seen[component];
    for (int i = 0; value != null && i < classes.length; i++) {
      if (classes[i] == null || classes[i] == value.getClass()) {
        classes[i] = value.getClass();
        break;
      }
    }
    return hash;
  }

  private MethodHandle compile(int depth) {
    MethodHandle combine = findStatic(Hash.class, "combine", long.class, long.class, long.class);
    MethodHandle hash =
        MethodHandles.dropArguments(
            MethodHandles.constant(long.class, shape.typeKey()), 0, Object.class);
    for (int i = 0; i < shape.size(); i++) {
      hash =
          MethodHandles.permuteArguments(
              MethodHandles.filterArguments(combine, 0, hash, component(i, depth)), HASH, 0, 0);
    }
    return hash;
  }

  /** Returns a handle that reads a component and hashes it. */
  private MethodHandle component(int i, int depth) {
    MethodHandle reader = shape.reader(i);
    if (shape.isIntegral(i)) {
      return reader;
    }
    return MethodHandles.filterReturnValue(
        reader, ofSimple(shape.type(i)).orElseGet(() -> ofProfiled(i, depth)));
  }

  /** Returns a handle that hashes a component, with a fast path for each class seen in it. */
  private MethodHandle ofProfiled(int component, int depth) {
    MethodHandle hasClass =
        findStatic(RecordHasher.class, "hasClass", boolean.class, Class.class, Object.class);
    MethodHandle hash = structural("ofValue", Object.class);
    for (Class<?> type : seen[component]) {
      Optional<MethodHandle> known = type == null ? Optional.empty() : ofClass(type, depth);
      if (known.isPresent()) {
        hash = MethodHandles.guardWithTest(hasClass.bindTo(type), known.get(), hash);
      }
    }
    return hash;
  }

  private static Optional<MethodHandle> ofClass(Class<?> type, int depth) {
    return type.isRecord() && type != Foreign.class && depth > 0
        ? Optional.of(of(type).compile(depth - 1))
        : ofSimple(type);
  }

  private static Optional<MethodHandle> ofSimple(Class<?> type) {
    Class<?> given = type.isEnum() ? Enum.class : type;
    return Optional.ofNullable(SIMPLE.get(given)).map(method -> structural(method, given));
  }

  static boolean hasClass(Class<?> type, @Nullable Object value) {
    return value != null && value.getClass() == type;
  }

  private static MethodHandle structural(String method, Class<?> given) {
    return findStatic(StructuralHash.class, method, long.class, given).asType(HASH);
  }

  private static MethodHandle findStatic(
      Class<?> in, String name, Class<?> result, Class<?>... given) {
    try {
      return MethodHandles.lookup().findStatic(in, name, MethodType.methodType(result, given));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
