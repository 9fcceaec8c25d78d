package dev.faultline.explore.hash;

import dev.faultline.values.Hash;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Computes a 64-bit hash of everything that an object leads to, the values that lambdas capture
 * included. It depends on which mutable objects are shared, but not on the order of hash maps.
 * Hashes of different instances of this class are not comparable. One thread uses it.
 */
public final class StateHasher {
  private static final int MAX_CACHED_VALUES = 50_000;
  private static final long NULL = 1;
  private static final long REFERENCE = 2;

  private record Kind(long tag, ClassShape shape) {}

  private final IdentityHashMap<Class<?>, Kind> kinds = new IdentityHashMap<>();

  /** The hashes of deeply immutable objects, such as a configuration that all nodes share. */
  private final IdentityHashMap<Object, Long> values = new IdentityHashMap<>();

  /** Each invariant has a name and a reason, which would take most of the time. */
  private final Map<String, Long> texts = new HashMap<>();

  /** The names of the constants that code can tell apart although they have the same state. */
  private final IdentityHashMap<Object, String> sentinels = new IdentityHashMap<>();

  /**
   * @throws UnhashableStateException if it leads to an object that cannot be read
   */
  public long hash(Object root) {
    if (values.size() > MAX_CACHED_VALUES) {
      values.clear();
    }
    if (texts.size() > MAX_CACHED_VALUES) {
      texts.clear();
    }
    try {
      return new Traversal(null).visit(root);
    } catch (StackOverflowError tooDeep) {
      throw new UnhashableStateException("a chain of thousands of objects");
    }
  }

  private Kind kindOf(Class<?> type) {
    Kind kind = kinds.get(type);
    if (kind == null) {
      ClassShape shape = ClassShapes.of(type);
      kind = new Kind(tag(type), shape);
      kinds.put(type, kind);
      if (shape instanceof ClassShape.Composite) {
        sentinels.putAll(ClassShapes.sentinels(type));
      }
    }
    return kind;
  }

  /**
   * The JDK picks the class of an immutable collection by its size and origin, which mean nothing.
   */
  private long tag(Class<?> type) {
    if (JdkCollections.isImmutable(type)) {
      for (Class<?> family : List.of(List.class, Set.class, Map.class)) {
        if (family.isAssignableFrom(type)) {
          return Hash.of(family.getName());
        }
      }
    }
    return Hash.combine(REFERENCE, kinds.size());
  }

  /** Numbers the objects that have an identity, in the order of their first visit. */
  private final class Traversal {
    private final @Nullable Traversal outer;
    private final IdentityHashMap<Object, Integer> numbers;
    private int nextNumber;

    /** Advances at each object that has an identity or a number. */
    private long identities;

    Traversal(@Nullable Traversal outer) {
      this.outer = outer;
      // An inner one hashes a key, which is small.
      this.numbers = new IdentityHashMap<>(outer == null ? 64 : 2);
      this.nextNumber = outer == null ? 0 : outer.nextNumber;
    }

    long visit(@Nullable Object object) {
      if (object == null) {
        return NULL;
      }
      if (object instanceof String text) {
        return texts.computeIfAbsent(text, Hash::of);
      }
      Kind kind = kindOf(object.getClass());
      return switch (kind.shape()) {
        case ClassShape.Scalar scalar ->
            Hash.combine(kind.tag(), scalar.hash().applyAsLong(object));
        case ClassShape.Composite composite -> visit(object, kind.tag(), composite);
      };
    }

    private long visit(Object object, long tag, ClassShape.Composite shape) {
      Long known = shape.hasIdentity() ? null : values.get(object);
      if (known != null) {
        return known;
      }
      Integer number = numberOf(object);
      if (number != null) {
        identities++;
        return Hash.combine(~REFERENCE, number);
      }
      long before = identities;
      identities += shape.hasIdentity() ? 1 : 0;
      numbers.put(object, nextNumber++);
      String name = shape.hasIdentity() ? sentinels.get(object) : null;
      long hash = parts(object, name == null ? tag : Hash.of(name), shape);
      if (identities == before) {
        // Whether two references to a value are the same object makes no difference.
        numbers.remove(object);
        nextNumber--;
        values.put(object, hash);
      }
      return hash;
    }

    private @Nullable Integer numberOf(Object object) {
      Integer number = numbers.get(object);
      return number != null || outer == null ? number : outer.numberOf(object);
    }

    private long parts(Object object, long tag, ClassShape.Composite shape) {
      long hash = tag;
      for (Field field : shape.fields()) {
        try {
          hash = Hash.combine(hash, visit(ClassShapes.read(field, object)));
        } catch (UnhashableStateException e) {
          throw e.reachedThrough(field);
        }
      }
      hash = Hash.combine(hash, visit(shape.settings().apply(object)));
      Collection<?> contents = shape.contents().apply(object);
      for (Object item : shape.isOrdered() || contents.size() < 2 ? contents : sorted(contents)) {
        hash = Hash.combine(hash, visit(item));
      }
      return Hash.combine(hash, contents.size());
    }

    /** Orders the items of a set or map by the hash that each has by itself, its key first. */
    private List<?> sorted(Collection<?> items) {
      record Ranked(long rank, @Nullable Object item) {}
      List<Ranked> ranked = new ArrayList<>(items.size());
      for (Object item : items) {
        Object key = item instanceof ClassShapes.MapEntry entry ? entry.key() : item;
        ranked.add(new Ranked(new Traversal(this).visit(key), item));
      }
      return ranked.stream()
          .sorted(
              Comparator.comparingLong(Ranked::rank)
                  .thenComparingLong(tied -> new Traversal(this).visit(tied.item())))
          .map(Ranked::item)
          .toList();
    }
  }
}
