package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * A type whose values are one text in scenarios: {@code 30 money}. Its static method {@code
 * parse(String)} reads one, or throws an {@link IllegalArgumentException} that says what is wrong;
 * {@code toString} is the inverse.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@API(status = API.Status.STABLE)
public @interface AsText {
  /** What is expected, for messages: {@code "an amount such as 1 item"}. */
  String what();

  /**
   * What the text looks like, for editors: a regular expression that JavaScript understands too.
   */
  String pattern();
}
