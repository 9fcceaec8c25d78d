package dev.faultline.trace;

import dev.faultline.values.Foreign;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * A 64-bit hash of the content of a fact, operation or message. It never depends on object
 * identity, so it is the same on every JVM.
 */
public final class StructuralHash {
  private static final long NULL_HASH = Hash.of("nothing");

  private StructuralHash() {}

  /**
   * Hashes a record with all it contains.
   *
   * @throws IllegalArgumentException for a component whose order or content is not fixed: an
   *     unordered set or map, an array, a mutable or unknown class
   */
  public static long of(Object record) {
    return RecordHasher.of(record.getClass()).hash(record);
  }

  /** Hashes a string with {@link String#hashCode}, which is fully specified and cached. */
  static long ofText(@Nullable String text) {
    return text == null ? NULL_HASH : Hash.mix(((long) text.length() << 32) ^ text.hashCode());
  }

  static long ofNode(@Nullable NodeId node) {
    return node == null ? NULL_HASH : node.key();
  }

  static long ofBoolean(boolean flag) {
    return flag ? 1 : 2;
  }

  static long ofConstant(@Nullable Enum<?> constant) {
    return constant == null ? NULL_HASH : ofText(constant.name());
  }

  static long ofDuration(@Nullable Duration duration) {
    return duration == null ? NULL_HASH : duration.toNanos();
  }

  static long ofValue(@Nullable Object value) {
    return switch (value) {
      case null -> NULL_HASH;
      case String text -> ofText(text);
      case NodeId node -> ofNode(node);
      case Foreign<?> foreign -> ofText(foreign.toString());
      case Record record -> of(record);
      case Long number -> number;
      case Integer number -> number;
      case Boolean flag -> ofBoolean(flag);
      case Enum<?> constant -> ofConstant(constant);
      case Optional<?> optional -> ofValue(optional.orElse(null));
      case List<?> list -> ofAll(list);
      case SortedSet<?> set -> ofAll(set);
      case SortedMap<?, ?> map -> ofEntries(map);
      case OptionalLong optional ->
          optional.isPresent() ? Hash.combine(1, optional.getAsLong()) : NULL_HASH;
      case Double number -> Double.doubleToLongBits(number);
      case Byte number -> number;
      case Short number -> number;
      case Character character -> character;
      case Float number -> Float.floatToIntBits(number);
      case Duration duration -> ofDuration(duration);
      default -> throw unsupported(value);
    };
  }

  private static long ofAll(Collection<?> values) {
    long hash = values.size();
    // The elements are mostly records of one class, whose hasher is then looked up once.
    Class<?> type = null;
    RecordHasher hasher = null;
    for (Object value : values) {
      if (value != null && value.getClass() != type) {
        type = value.getClass();
        hasher = value instanceof Record && type != Foreign.class ? RecordHasher.of(type) : null;
      }
      hash =
          Hash.combine(hash, hasher == null || value == null ? ofValue(value) : hasher.hash(value));
    }
    return hash;
  }

  private static long ofEntries(Map<?, ?> map) {
    long hash = map.size();
    for (Map.Entry<?, ?> entry : map.entrySet()) {
      hash = Hash.combine(Hash.combine(hash, ofValue(entry.getKey())), ofValue(entry.getValue()));
    }
    return hash;
  }

  private static IllegalArgumentException unsupported(Object value) {
    return new IllegalArgumentException(
        "facts, operations and messages must be records of numbers, texts, enums, nodes, optionals,"
            + " lists and records of such; this one contains a "
            + value.getClass().getName());
  }
}
