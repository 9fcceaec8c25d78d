package dev.faultline.program.kernel;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the handler that replaces methods of the JDK in guests. Its parameters are the first ones
 * of those methods, including the receiver, and {@code Object} stands for any class. It throws
 * {@link RunOriginalMethodException} to let the original run.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface InterceptsJdkMethod {
  /** Returns the methods: the binary name of the class, a dot, and the name of the method. */
  String[] value();
}
