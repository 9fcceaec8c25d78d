package dev.faultline.isolation;

import dev.faultline.check.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats keys, values and steps, abbreviating long ones. */
final class MicroOperationFormatter {
  private static final int MAX_CHARACTERS = 60;
  private static final int MAX_ELEMENTS = 8;

  private MicroOperationFormatter() {}

  static String value(@Nullable Object value) {
    String text = value == null ? "nil" : value.toString();
    if (text.codePointCount(0, text.length()) > MAX_CHARACTERS) {
      return text.substring(0, text.offsetByCodePoints(0, MAX_CHARACTERS)) + "…";
    }
    return text.isEmpty() ? "''" : text;
  }

  /**
   * Formats what a read returned. Of a long list it keeps the end, which identifies the version.
   */
  static String state(KeyDataType type, List<?> values) {
    if (type == KeyDataType.REGISTER) {
      return value(values.isEmpty() ? null : values.getFirst());
    }
    int skipped = Math.max(0, values.size() - MAX_ELEMENTS);
    return values.subList(skipped, values.size()).stream()
        .map(MicroOperationFormatter::value)
        .collect(Collectors.joining(" ", skipped == 0 ? "[" : "[… ", "]"));
  }

  /** Returns a phrase such as "append of 3 to key x". */
  static String write(KeyDataType type, KeyVersion version) {
    return (type == KeyDataType.LIST ? "append of " : "write of ")
        + value(version.value)
        + " to "
        + key(version.key);
  }

  static String key(KeyHistory key) {
    return "key " + value(key.name);
  }

  static String label(int index) {
    return "T" + (index + 1);
  }

  /** Labels transactions T1, T2 and so on. */
  static List<Finding.Witness> witnesses(IndexedHistory history, int... transactions) {
    List<Finding.Witness> witnesses = new ArrayList<>();
    for (int transaction : transactions) {
      List<String> steps =
          history.steps(transaction).stream()
              .map(step -> step(history.type(), step, history.isOk(transaction)))
              .toList();
      witnesses.add(
          new Finding.Witness(label(witnesses.size()), history.operation(transaction), steps));
    }
    return witnesses;
  }

  private static String step(KeyDataType type, MicroOp step, boolean hasResult) {
    String key = value(step.key());
    return switch (step) {
      case MicroOp.Read read ->
          "read " + key + (hasResult ? " = " + state(type, read.values()) : "");
      case MicroOp.Write write ->
          type == KeyDataType.LIST
              ? "append " + value(write.value()) + " to " + key
              : "write " + key + " = " + value(write.value());
    };
  }
}
