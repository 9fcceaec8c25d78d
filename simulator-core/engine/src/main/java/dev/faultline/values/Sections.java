package dev.faultline.values;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The values of a scenario's optional sections, such as {@code slo} and those that plugins add.
 * There is at most one value of each class.
 *
 * @param values sorted by class name, so that equality does not depend on the order in a file
 */
public record Sections(List<Record> values) {
  public static final Sections NONE = new Sections(List.of());

  public Sections {
    values = values.size() < 2 ? List.copyOf(values) : sortedAndDistinct(values);
  }

  private static List<Record> sortedAndDistinct(List<Record> values) {
    List<Record> sorted =
        values.stream().sorted(Comparator.comparing(Sections::className)).toList();
    if (sorted.stream().map(Record::getClass).distinct().count() < sorted.size()) {
      throw new IllegalArgumentException(
          "there must be at most one section of each class, got " + sorted);
    }
    return sorted;
  }

  private static String className(Record value) {
    return value.getClass().getName();
  }

  /** Returns a copy in which this value replaces that of the same class. */
  public Sections with(Record value) {
    Stream<Record> others = values.stream().filter(other -> other.getClass() != value.getClass());
    return new Sections(Stream.concat(others, Stream.of(value)).toList());
  }

  public Sections without(Class<? extends Record> type) {
    return new Sections(values.stream().filter(value -> !type.isInstance(value)).toList());
  }

  /** Returns the value of this class, if there is one. */
  public <T extends Record> Optional<T> get(Class<T> type) {
    return all(type).stream().findFirst();
  }

  /** Returns the values that implement an interface. */
  public <T> List<T> all(Class<T> type) {
    return values.stream().filter(type::isInstance).map(type::cast).toList();
  }
}
