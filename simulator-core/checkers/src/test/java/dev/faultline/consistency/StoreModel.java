package dev.faultline.consistency;

import dev.faultline.history.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Registers, sets and counters, whose operations are lists of accesses with their results. */
final class StoreModel implements ReadWriteModel<Map<Object, Object>, StoreModel.Request, Object> {
  record Request(List<Access> accesses) {}

  /** Returns a key's value after an access. */
  static @Nullable Object apply(@Nullable Object value, Access access) {
    return switch (access) {
      case Access.Write write -> write.value();
      case Access.Append append -> Objects.toString(value, "") + append.text();
      case Access.Add add ->
          Stream.concat(elements(value).stream(), Stream.of(add.element()))
              .collect(Collectors.toSet());
      case Access.Increment increment -> count(value) + increment.amount();
      default -> value;
    };
  }

  static boolean allows(@Nullable Object value, Access access) {
    return switch (access) {
      case Access.Read read -> Objects.equals(value, read.value());
      case Access.Mismatch mismatch -> !Objects.equals(value, mismatch.value());
      case Access.ReadSet read -> elements(value).equals(Set.copyOf(read.elements()));
      case Access.ReadCounter read -> count(value) == read.value();
      default -> true;
    };
  }

  static Set<?> elements(@Nullable Object value) {
    return value instanceof Set<?> set ? set : Set.of();
  }

  static long count(@Nullable Object value) {
    return value instanceof Long count ? count : 0;
  }

  static List<Access> accessesOf(Operation operation) {
    return ((Request) operation.operation()).accesses();
  }

  @Override
  public List<Access> accesses(Request request, Optional<Object> result) {
    return request.accesses();
  }

  @Override
  public Map<Object, Object> initial() {
    return Map.of();
  }

  @Override
  public Optional<Map<Object, Object>> step(
      Map<Object, Object> state, Request request, Object result) {
    Map<Object, Object> after = new HashMap<>(state);
    for (Access access : request.accesses()) {
      if (!allows(after.get(access.key()), access)) {
        return Optional.empty();
      }
      after.compute(access.key(), (key, value) -> apply(value, access));
    }
    return Optional.of(after);
  }

  @Override
  public Map<Object, Object> stepUnseen(Map<Object, Object> state, Request request) {
    return step(state, request, request).orElse(state);
  }

  @Override
  public Object partition(Request request) {
    return "store";
  }
}
