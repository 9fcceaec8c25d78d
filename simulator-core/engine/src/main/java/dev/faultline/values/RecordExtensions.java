package dev.faultline.values;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Values that extend a stable record, at most one of each class.
 *
 * <p>A stable record gains no component, and the types of its components are fixed. So it stores
 * its extensions in one of its lists, whose implementation is free. That list still equals any list
 * with the same elements, so the record's {@code equals} must also compare the extensions. Code
 * that copies the record with its own components keeps them.
 *
 * @param values sorted by the name of their class
 */
public record RecordExtensions(List<Record> values) {
  public static final RecordExtensions NONE = new RecordExtensions(List.of());

  public RecordExtensions {
    values = values.size() < 2 ? List.copyOf(values) : sortedAndDistinct(values);
  }

  private static List<Record> sortedAndDistinct(List<Record> values) {
    List<Record> sorted =
        values.stream().sorted(Comparator.comparing(RecordExtensions::className)).toList();
    if (sorted.stream().map(Record::getClass).distinct().count() < sorted.size()) {
      throw new IllegalArgumentException(
          "there must be at most one extension of each class, got " + sorted);
    }
    return sorted;
  }

  private static String className(Record value) {
    return value.getClass().getName();
  }

  /** Returns the extensions that are stored in a list. */
  public static RecordExtensions in(List<?> list) {
    return list instanceof Carrier<?> carrier ? carrier.extensions : NONE;
  }

  /** Like {@link List#copyOf}, but keeps the extensions. */
  public static <T> List<T> copyOf(List<T> list) {
    return list instanceof Carrier<?> ? list : List.copyOf(list);
  }

  /** Returns an immutable copy of a list that stores these extensions, and no others. */
  public <T> List<T> storedIn(List<T> list) {
    return values.isEmpty() ? List.copyOf(list) : new Carrier<>(List.copyOf(list), this);
  }

  /**
   * Returns whether two records have equal components and store equal extensions in the list that
   * {@code carrier} reads. This is the {@code equals} of an extended record.
   */
  public static <R extends Record> boolean areEqual(R one, R other, Function<R, List<?>> carrier) {
    return in(carrier.apply(one)).equals(in(carrier.apply(other)))
        && components(one).equals(components(other));
  }

  /** Returns the {@code hashCode} that goes with {@link #areEqual}. */
  public static int hash(Record extended) {
    return components(extended).hashCode();
  }

  /**
   * Returns the {@code toString} that goes with {@link #areEqual}: the components, and then the
   * extensions. The list itself does not print them, because labels and fingerprints may read it.
   */
  public static String describe(Record extended, List<?> carrier) {
    RecordShape shape = RecordShape.of(extended.getClass());
    StringJoiner text = new StringJoiner(", ", extended.getClass().getSimpleName() + "[", "]");
    for (int i = 0; i < shape.size(); i++) {
      text.add(shape.name(i) + "=" + shape.read(extended, i));
    }
    if (!in(carrier).values.isEmpty()) {
      text.add("extensions=" + in(carrier).values);
    }
    return text.toString();
  }

  private static List<@Nullable Object> components(Record record) {
    RecordShape shape = RecordShape.of(record.getClass());
    List<@Nullable Object> components = new ArrayList<>(shape.size());
    for (int i = 0; i < shape.size(); i++) {
      components.add(shape.read(record, i));
    }
    return components;
  }

  /** Returns a copy in which this value replaces that of the same class. */
  public RecordExtensions with(Record value) {
    Stream<Record> others = values.stream().filter(other -> other.getClass() != value.getClass());
    return new RecordExtensions(Stream.concat(others, Stream.of(value)).toList());
  }

  public RecordExtensions without(Class<? extends Record> type) {
    return new RecordExtensions(values.stream().filter(value -> !type.isInstance(value)).toList());
  }

  /** Returns the value of this class, if there is one. */
  public <T extends Record> Optional<T> get(Class<T> type) {
    return all(type).stream().findFirst();
  }

  /** Returns the values that implement an interface. */
  public <T> List<T> all(Class<T> type) {
    return values.stream().filter(type::isInstance).map(type::cast).toList();
  }

  private static final class Carrier<T> extends AbstractList<T> {
    private final List<T> elements;
    private final RecordExtensions extensions;

    Carrier(List<T> elements, RecordExtensions extensions) {
      this.elements = elements;
      this.extensions = extensions;
    }

    @Override
    public T get(int index) {
      return elements.get(index);
    }

    @Override
    public int size() {
      return elements.size();
    }
  }
}
