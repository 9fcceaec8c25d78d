package dev.faultline.sweep;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One dimension of a parameter sweep: a scenario setting, and the values that the sweep gives it.
 *
 * @param values in YAML; ascending if they can be sorted, otherwise as they were given
 * @param isOrdered whether the values can be sorted: they are several quantities of one kind, or
 *     ranges such as {@code 150ms..300ms}
 * @param unit the standard unit of all values, if each is a single quantity
 */
public record Axis(String path, List<String> values, boolean isOrdered, Optional<String> unit) {
  private static final List<String> OF_GENERATOR =
      List.of("rate", "arrivals", "think", "work", "mix", "keys", "clients");

  static Axis of(String path, List<String> values) {
    Optional<String> unit = commonUnit(values.stream());
    boolean isOrdered =
        values.size() > 1 && commonUnit(values.stream().flatMap(Axis::ends)).isPresent();
    List<String> sorted =
        isOrdered
            ? values.stream().sorted(Comparator.comparingDouble(Axis::position)).toList()
            : values;
    return new Axis(path, sorted, isOrdered, unit);
  }

  private static Optional<String> commonUnit(Stream<String> values) {
    List<Optional<String>> units =
        values
            .map(value -> Quantity.parse(value).map(it -> it.standard().unit()))
            .distinct()
            .toList();
    return units.size() == 1 ? units.getFirst() : Optional.empty();
  }

  private static Stream<String> ends(String value) {
    return Arrays.stream(value.split("\\.\\.", 2));
  }

  /** Returns the numeric position of a value on an ordered axis; for a range, its midpoint. */
  public static double position(String value) {
    return ends(value).mapToDouble(end -> number(end).doubleValue()).average().orElseThrow();
  }

  /** Parses a value such as {@code 1.5s} to a number: milliseconds, or per second for a rate. */
  public static BigDecimal number(String value) {
    return Quantity.parse(value).orElseThrow().standard().number();
  }

  /** Normalizes a value, so that {@code 1s} and {@code 1000ms} give the same text. */
  static String canonical(String value) {
    return Quantity.parse(value).map(quantity -> quantity.standard().toString()).orElse(value);
  }

  /** Returns the last segment of the path, such as {@code rate} for {@code workload.rate}. */
  public String key() {
    return path.substring(path.lastIndexOf('.') + 1);
  }

  /** Returns whether a greater value puts more load on the system. */
  public boolean isLoad() {
    return isRate() || path.equals("workload.clients") || path.equals("workload.open");
  }

  /** Returns whether the axis is a number of servers or pods. */
  boolean isSize() {
    return (path + ".").startsWith("system.nodes.") || isReplicas();
  }

  /** Returns whether the axis is a number of pods of a service. */
  public boolean isReplicas() {
    return path.matches("system\\.config\\.services\\..*\\.(r|minR|maxR)eplicas");
  }

  /** Returns whether the axis is a property of the faults, which is not the user's to choose. */
  boolean isOfFaults() {
    return path.matches("faults([.\\[].*)?");
  }

  /** A lower limit in words: {@code at least 11 servers}, {@code timeout at least 2s}. */
  String atLeast(String value) {
    boolean counts = isSize() || (unit.equals(Optional.of("")) && key().matches("[a-z]*[^asu]s"));
    return counts ? "at least " + value + " " + key() : key() + " at least " + value;
  }

  /** Returns whether the axis affects which operations are generated, or when. */
  boolean affectsGenerator() {
    return OF_GENERATOR.stream().anyMatch(key -> (path + ".").startsWith("workload." + key + "."));
  }

  boolean isRate() {
    return path.equals("workload.rate");
  }
}
