package dev.faultline.explore.hash;

import java.lang.reflect.Modifier;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the collections of the JDK hold that iterating over them does not show. */
final class JdkCollections {
  private static final Pattern IMMUTABLE_COLLECTION =
      Pattern.compile(
          "java\\.util\\.(ImmutableCollections\\$.*|Collections\\$(Empty|Singleton|Copies).*)");

  private JdkCollections() {}

  static boolean isImmutable(Class<?> type) {
    return IMMUTABLE_COLLECTION.matcher(type.getName()).matches();
  }

  /** Two views with equal contents differ if they show different collections. */
  static boolean isView(Class<?> type) {
    if (Map.Entry.class.isAssignableFrom(type)) {
      return type.isMemberClass() && type.getEnclosingClass() != AbstractMap.class;
    }
    return (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type))
        && !Modifier.isPublic(type.getModifiers())
        && !EnumSet.class.isAssignableFrom(type);
  }

  /** Returns what decides the behaviour of a collection, besides its class and contents. */
  static @Nullable Object settings(Object collection) {
    return switch (collection) {
      case SortedMap<?, ?> map -> map.comparator();
      case SortedSet<?> set -> set.comparator();
      case PriorityQueue<?> queue -> queue.comparator();
      case PriorityBlockingQueue<?> queue -> queue.comparator();
      case BlockingQueue<?> queue -> queue.remainingCapacity();
      // The probe would run the methods of a subclass.
      case LinkedHashMap<?, ?> map when map.getClass() == LinkedHashMap.class ->
          isAccessOrdered(map.clone());
      default -> null;
    };
  }

  @SuppressWarnings("unchecked") // The copy is emptied first.
  private static boolean isAccessOrdered(Object copy) {
    SequencedMap<Integer, Integer> probe = (SequencedMap<Integer, Integer>) copy;
    probe.clear();
    Stream.of(1, 2, 1).forEach(key -> probe.put(key, key));
    return probe.firstEntry().getKey() == 2;
  }
}
