package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * Marks a type that scenarios write as a single string, such as {@code 30 money}. The type needs a
 * static method {@code parse(String)} that throws a descriptive {@link IllegalArgumentException} on
 * bad input, and a {@code toString} that is its inverse.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@API(status = API.Status.STABLE)
public @interface AsText {
  /** The expected format, for error messages: {@code "an amount such as 1 item"}. */
  String what();

  /** A regular expression for the string, used by editors. It must also be valid in JavaScript. */
  String pattern();

  /** Whether a plain number is valid too, as in {@code 2} beside {@code 500m}. */
  boolean allowsNumbers() default false;
}
