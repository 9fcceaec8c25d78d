package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * The unit in which the real system takes a setting as a plain number. Scenarios may then write a
 * {@code Duration} as a plain number, and an {@code int} with a unit: both {@code 60} and {@code
 * 1m}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
@API(status = API.Status.STABLE)
public @interface PlainUnit {
  /**
   * One of {@code ms}, {@code seconds}, {@code minutes} and {@code hours}; for an int or a long
   * also {@code bytes}.
   */
  String value();
}
