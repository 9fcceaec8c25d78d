package dev.faultline.explore.hash;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** How the objects of one class are hashed. */
sealed interface ClassShape {
  /** An immutable value without references. */
  record Scalar(ToLongFunction<Object> hash) implements ClassShape {}

  /**
   * An object that may refer to others.
   *
   * @param hasIdentity whether it matters which references lead to the same object
   * @param fields those outside the JDK
   * @param settings returns what else decides how a collection of the JDK behaves
   * @param contents returns what a class of the JDK holds
   * @param isOrdered whether the order of the contents matters
   */
  record Composite(
      boolean hasIdentity,
      List<Field> fields,
      Function<Object, @Nullable Object> settings,
      Function<Object, Collection<?>> contents,
      boolean isOrdered)
      implements ClassShape {}
}
