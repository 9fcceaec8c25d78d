package dev.faultline.trace;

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
 * Hashes the records of one class: component by component, and once it has hashed many by one
 * method handle made for the class, which the JVM compiles as a whole. The handle takes in those of
 * the classes that its components were seen to have, so that nested records need no look-up.
 */
final class RecordHash {
  private static final ClassValue<RecordHash> OF =
      new ClassValue<>() {
        @Override
        protected RecordHash computeValue(Class<?> type) {
          return new RecordHash(RecordShape.of(type));
        }
      };

  /** A short run hashes few records of a class, and would pay for what it does not use. */
  private static final int MANY = 5_000;

  /** So many classes are remembered for a component. */
  private static final int USUAL_CLASSES = 3;

  /** So deep a handle takes in others: a record may contain its own kind. */
  private static final int DEPTH = 2;

  private static final MethodType HASH = MethodType.methodType(long.class, Object.class);

  /** The types that have a method of their own in {@link StructuralHash}. */
  private static final Map<Class<?>, String> SIMPLE =
      Map.of(
          String.class, "ofText",
          NodeId.class, "ofNode",
          Duration.class, "ofDuration",
          Enum.class, "ofConstant",
          boolean.class, "ofTruth");

  private final RecordShape shape;

  /** For each component, the first classes that it was seen to have. */
  private final @Nullable Class<?>[][] seen;

  private int hashed;
  private @Nullable MethodHandle compiled;

  private RecordHash(RecordShape shape) {
    this.shape = shape;
    this.seen = new Class<?>[shape.size()][USUAL_CLASSES];
  }

  /**
   * What hashes the records of a class.
   *
   * @throws IllegalArgumentException when it is no record
   */
  static RecordHash of(Class<?> type) {
    return OF.get(type);
  }

  /**
   * The hash of a record with all it contains. Threads may count, take notes and compile at the
   * same time: whatever comes of it gives the same hash.
   *
   * @throws IllegalArgumentException when it contains what has no fixed hash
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
      throw new IllegalStateException("a record cannot be read", e);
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
                  : hashAndNote(shape.read(record, i), i));
    }
    if (++hashed >= MANY) {
      compiled = compile(DEPTH);
    }
    return hash;
  }

  private long hashAndNote(@Nullable Object value, int component) {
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
    MethodHandle combine = own(Hash.class, "combine", long.class, long.class, long.class);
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

  /** Reads a component and hashes it. */
  private MethodHandle component(int i, int depth) {
    MethodHandle reader = shape.reader(i);
    if (shape.isIntegral(i)) {
      return reader;
    }
    return MethodHandles.filterReturnValue(
        reader, ofSimple(shape.type(i)).orElseGet(() -> ofUsual(i, depth)));
  }

  /** Tries the classes that a component was seen to have, and then takes the way of any value. */
  private MethodHandle ofUsual(int component, int depth) {
    MethodHandle hasClass =
        own(RecordHash.class, "hasClass", boolean.class, Class.class, Object.class);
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
    return own(StructuralHash.class, method, long.class, given).asType(HASH);
  }

  private static MethodHandle own(Class<?> in, String name, Class<?> result, Class<?>... given) {
    try {
      return MethodHandles.lookup().findStatic(in, name, MethodType.methodType(result, given));
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
