package dev.faultline.output.terminal;

import dev.faultline.trace.Fact;
import dev.faultline.values.RecordShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Formats a fact like its {@code toString}, but unwraps optionals and omits empty ones. */
final class FactTerminalFormatter {
  private FactTerminalFormatter() {}

  static String of(Fact fact) {
    String name = fact.getClass().getSimpleName();
    String usual = fact.toString();
    if (!usual.startsWith(name + "[") || !usual.contains("=Optional")) {
      return usual;
    }
    RecordShape shape = RecordShape.of(fact.getClass());
    List<String> components = new ArrayList<>();
    for (int i = 0; i < shape.size(); i++) {
      Object value = shape.read(fact, i);
      Object shown = value instanceof Optional<?> optional ? optional.orElse(null) : value;
      if (shown != null) {
        components.add(shape.name(i) + "=" + shown);
      }
    }
    return name + "[" + String.join(", ", components) + "]";
  }
}
