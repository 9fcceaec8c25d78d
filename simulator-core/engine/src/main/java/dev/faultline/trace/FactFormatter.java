package dev.faultline.trace;

import dev.faultline.values.RecordShape;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Builds the default description of a fact from its class name and its components. */
final class FactFormatter {
  private FactFormatter() {}

  /** Formats {@code Promised(3, n2)} as {@code "promised (ballot 3, previous n2)"}. */
  static String of(Fact fact) {
    String name = words(fact.getClass().getSimpleName());
    if (!fact.getClass().isRecord()) {
      return name;
    }
    RecordShape shape = RecordShape.of(fact.getClass());
    String components =
        IntStream.range(0, shape.size())
            .mapToObj(i -> words(shape.name(i)) + " " + value(shape.read(fact, i)))
            .collect(Collectors.joining(", "));
    return components.isEmpty() ? name : name + " (" + components + ")";
  }

  /** Splits a camel-case name into lower-case words. */
  private static String words(String name) {
    return name.replaceAll("(?<=[a-z0-9])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
  }

  private static String value(@Nullable Object value) {
    return switch (value) {
      case null -> "none";
      case Optional<?> optional -> optional.<String>map(FactFormatter::value).orElse("none");
      case List<?> list ->
          list.stream().map(FactFormatter::value).collect(Collectors.joining(", ", "[", "]"));
      default -> String.valueOf(value);
    };
  }
}
