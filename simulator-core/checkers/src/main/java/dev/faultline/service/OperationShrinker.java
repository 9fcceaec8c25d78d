package dev.faultline.service;

import dev.faultline.service.Service.Kind;
import dev.faultline.values.RecordShape;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Generates simpler replacements for an operation, for shrinking. */
final class OperationShrinker {
  private OperationShrinker() {}

  /**
   * Returns simpler replacements for an operation: first other kinds of operation that use a subset
   * of its fields, then copies with smaller values.
   */
  static List<Record> candidates(Record operation, Service service) {
    List<Record> simpler = new ArrayList<>();
    Map<String, Object> values = service.kind(operation).values(operation);
    for (Kind kind : service.kinds()) {
      ofKind(kind, values).ifPresent(simpler::add);
    }
    simpler.addAll(withSmallerValues(operation));
    simpler.removeIf(operation::equals);
    return List.copyOf(simpler);
  }

  private static Optional<Record> ofKind(Kind kind, Map<String, Object> values) {
    RecordShape shape = RecordShape.of(kind.type());
    @Nullable Object[] own = new Object[shape.size()];
    for (int i = 0; i < own.length; i++) {
      Object value = values.get(shape.key(i));
      if (!boxedType(shape, i).isInstance(value)) {
        return Optional.empty();
      }
      own[i] = value;
    }
    try {
      return Optional.of((Record) shape.make(own));
    } catch (IllegalArgumentException | ClassCastException refused) {
      return Optional.empty();
    }
  }

  /** Two kinds can have fields with the same name but different types. */
  private static Class<?> boxedType(RecordShape shape, int component) {
    return shape.isIntegral(component)
        ? Long.class
        : MethodType.methodType(shape.type(component)).wrap().returnType();
  }

  private static List<Record> withSmallerValues(Record operation) {
    RecordShape shape = RecordShape.of(operation.getClass());
    List<Record> simpler = new ArrayList<>();
    for (int i = 0; i < shape.size(); i++) {
      for (Object smaller : smaller(shape.read(operation, i))) {
        shape.with(operation, i, smaller).ifPresent(other -> simpler.add((Record) other));
      }
    }
    return simpler;
  }

  /** Shrinks a number to 1, and a list by removing one entry. */
  private static List<Object> smaller(@Nullable Object value) {
    List<Object> smaller = new ArrayList<>();
    if (value instanceof Long number && number > 1) {
      smaller.add(1L);
    } else if (value instanceof List<?> list) {
      for (int i = 0; i < list.size(); i++) {
        List<Object> shorter = new ArrayList<>(list);
        shorter.remove(i);
        smaller.add(List.copyOf(shorter));
      }
    }
    return smaller;
  }
}
