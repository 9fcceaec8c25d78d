package dev.faultline.values;

import java.util.function.Function;

/** Creates a {@link ClassValue} from a function, as {@link ThreadLocal#withInitial} does. */
public final class ClassValues {
  private ClassValues() {}

  public static <T> ClassValue<T> of(Function<Class<?>, T> compute) {
    return new ClassValue<>() {
      @Override
      protected T computeValue(Class<?> type) {
        return compute.apply(type);
      }
    };
  }
}
