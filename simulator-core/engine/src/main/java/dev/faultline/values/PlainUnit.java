package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The unit of a plain number, for a {@code Duration} of a {@link PropertySection} whose key does
 * not end in its unit.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface PlainUnit {
  /** One of {@code ms}, {@code seconds}, {@code minutes} and {@code hours}. */
  String value();
}
