package dev.faultline.service;

import dev.faultline.service.Service.Field;
import dev.faultline.service.Service.Kind;
import dev.faultline.values.About;
import dev.faultline.values.Durations;
import dev.faultline.values.RecordShape;
import java.lang.reflect.AnnotatedElement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts operations to and from strings, and builds the errors for unknown names. */
final class OperationStringCodec {
  private OperationStringCodec() {}

  static String about(AnnotatedElement element) {
    About about = element.getAnnotation(About.class);
    return about == null ? "" : about.value();
  }

  /** Formats an operation's field as scenarios write it; empty for a field that is left out. */
  static Optional<String> of(Object value) {
    return switch (value) {
      case Optional<?> optional -> optional.flatMap(OperationStringCodec::of);
      case Duration time -> Optional.of(Durations.format(time));
      default -> Optional.of(value.toString());
    };
  }

  static IllegalArgumentException unknownKind(Service service, String name) {
    return new IllegalArgumentException(
        service.name()
            + " has no operation '"
            + name
            + "': expected "
            + either(service.kinds().stream().map(Kind::name).toList()));
  }

  /** Creates an operation from exactly one string for each field of its kind. */
  static Record operation(Kind kind, Map<String, String> texts) {
    List<String> expected = kind.fields().stream().map(Field::name).toList();
    for (String name : expected) {
      if (!texts.containsKey(name)) {
        throw fieldError(kind.name() + " needs '" + name + "'", expected);
      }
    }
    // Sorted, so that of several unknown fields the same is named every time.
    for (String name : texts.keySet().stream().sorted().toList()) {
      if (!expected.contains(name)) {
        throw fieldError(kind.name() + " has no field '" + name + "'", expected);
      }
    }
    if (kind.fields().stream().anyMatch(field -> field.type() != String.class)) {
      throw new IllegalArgumentException(
          "the operation '"
              + kind.name()
              + "' cannot be created from text, because not all its fields are strings; call the constructor of "
              + kind.type().getSimpleName());
    }
    return (Record) RecordShape.of(kind.type()).make(expected.stream().map(texts::get).toArray());
  }

  private static IllegalArgumentException fieldError(String what, List<String> expected) {
    return new IllegalArgumentException(
        what + ": expected " + (expected.isEmpty() ? "no fields" : list(expected, "and")));
  }

  /** Joins names as alternatives: {@code get, put or cas}. */
  static String either(List<String> names) {
    return list(names, "or");
  }

  private static String list(List<String> names, String word) {
    if (names.size() == 1) {
      return names.getFirst();
    }
    List<String> allButLast = new ArrayList<>(names);
    String last = allButLast.removeLast();
    return String.join(", ", allButLast) + " " + word + " " + last;
  }
}
