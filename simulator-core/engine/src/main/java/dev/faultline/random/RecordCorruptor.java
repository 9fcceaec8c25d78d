package dev.faultline.random;

import dev.faultline.values.RecordShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Simulates bit errors by rebuilding a record, through its constructor, with one field altered. */
public final class RecordCorruptor {
  RecordCorruptor() {}

  /**
   * Returns a copy of a value that differs in one place.
   *
   * @param bits random bits that select what is altered, and how
   * @return empty if nothing can be altered, or if a constructor rejects the altered value, which
   *     counts as detected corruption
   */
  public static Optional<Object> alter(Object value, long bits) {
    return altered(value, new KeyedRandom(bits));
  }

  private static Optional<Object> altered(@Nullable Object value, KeyedRandom random) {
    return switch (value) {
      case null -> Optional.empty();
      case Record record -> alteredRecord(record, random);
      case Long number -> Optional.of(number ^ (1L << random.nextInt(8)));
      case Integer number -> Optional.of(number ^ (1 << random.nextInt(8)));
      case Boolean flag -> Optional.of(!flag);
      case String text -> Optional.of(alteredText(text, random));
      case Enum<?> constant -> alteredEnum(constant, random);
      case Optional<?> optional -> altered(optional.orElse(null), random).map(Optional::of);
      case List<?> list -> alteredList(list, random);
      default -> Optional.empty();
    };
  }

  private static Optional<Object> alteredRecord(Object record, KeyedRandom random) {
    RecordShape shape = RecordShape.of(record.getClass());
    if (shape.size() == 0) {
      return Optional.empty();
    }
    int first = random.nextInt(shape.size());
    for (int i = 0; i < shape.size(); i++) {
      int component = (first + i) % shape.size();
      Optional<Object> changed = altered(shape.read(record, component), random);
      if (changed.isPresent()) {
        return shape.with(record, component, changed.get());
      }
    }
    return Optional.empty();
  }

  private static String alteredText(String text, KeyedRandom random) {
    if (text.isEmpty()) {
      return "?";
    }
    int index = random.nextInt(text.length());
    char other = (char) (text.charAt(index) ^ (1 << random.nextInt(3)));
    return text.substring(0, index) + other + text.substring(index + 1);
  }

  private static Optional<Object> alteredEnum(Enum<?> constant, KeyedRandom random) {
    Object[] all = constant.getDeclaringClass().getEnumConstants();
    if (all.length < 2) {
      return Optional.empty();
    }
    Object other = all[random.nextInt(all.length - 1)];
    return Optional.of(other.equals(constant) ? all[all.length - 1] : other);
  }

  private static Optional<Object> alteredList(List<?> list, KeyedRandom random) {
    if (list.isEmpty()) {
      return Optional.empty();
    }
    int index = random.nextInt(list.size());
    return altered(list.get(index), random)
        .map(changed -> {
          List<Object> copy = new ArrayList<>(list);
          copy.set(index, changed);
          return List.copyOf(copy);
        });
  }
}
