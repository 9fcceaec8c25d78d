package dev.faultline.trace;

import dev.faultline.values.ClassValues;
import dev.faultline.values.Hash;

/** The name of an event type, with its hash: a message's class, a timer's name or a fault's key. */
public record TypeName(String name, long key) {
  private static final ClassValue<TypeName> OF_CLASS =
      ClassValues.of(type -> of(type.getSimpleName()));

  /** Returns the type name for a string. */
  public static TypeName of(String name) {
    return new TypeName(name, Hash.of(name));
  }

  /** Returns the type name for the simple name of a class. */
  public static TypeName of(Class<?> type) {
    return OF_CLASS.get(type);
  }
}
