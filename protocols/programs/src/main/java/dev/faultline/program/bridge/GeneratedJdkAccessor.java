package dev.faultline.program.bridge;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method whose body is generated when the JDK is patched. It calls the named method or
 * constructor, or gets or sets the named field. A receiver is the first parameter, and {@code
 * Object} stands for any class.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface GeneratedJdkAccessor {
  /** Returns the binary name of the class, a dot, and the name of the member. */
  String value();
}
