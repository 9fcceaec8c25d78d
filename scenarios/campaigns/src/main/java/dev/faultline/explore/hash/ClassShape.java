package dev.faultline.explore.hash;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** How the objects of one class are hashed. */
sealed interface ClassShape {
  /** An immutable value without references. */
  record Scalar(ToLongFunction<Object> hash) implements ClassShape {}

  /**
   * An object that may refer to others.
   *
   * @param isMutable whether its identity matters, because a change shows through each reference
   * @param fields those outside the JDK
   * @param contents returns what a class of the JDK holds
   * @param isOrdered whether the order of the contents matters
   */
  record Composite(
      boolean isMutable,
      List<Field> fields,
      Function<Object, Collection<?>> contents,
      boolean isOrdered)
      implements ClassShape {}
}
