package dev.faultline.diagnostic;

import java.lang.reflect.Field;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Lists the constants of type {@link DiagnosticType}, so that a new one needs no second entry. */
public final class DiagnosticTypes {
  private DiagnosticTypes() {}

  /** Returns the public ones of some classes, in the order of their ids. */
  public static List<DiagnosticType> declaredIn(Class<?>... owners) {
    return Stream.of(owners)
        .flatMap(owner -> Stream.of(owner.getFields()))
        .filter(field -> field.getType() == DiagnosticType.class)
        .map(DiagnosticTypes::valueOf)
        .sorted(Comparator.comparing(DiagnosticType::id))
        .toList();
  }

  private static DiagnosticType valueOf(Field constant) {
    try {
      return (DiagnosticType) Objects.requireNonNull(constant.get(null));
    } catch (IllegalAccessException e) {
      throw new LinkageError(e.getMessage(), e);
    }
  }
}
