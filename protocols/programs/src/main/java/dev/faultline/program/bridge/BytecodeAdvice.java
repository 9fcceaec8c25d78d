package dev.faultline.program.bridge;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a static method that rewritten code calls directly, in guests and in the host alike. Its
 * parameters are the first ones of the target, including the receiver.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface BytecodeAdvice {

  /** Returns the methods that call it on entry. */
  String[] before() default {};

  /**
   * Returns the methods that call it on return. It takes any result first, and returns a
   * replacement.
   */
  String[] after() default {};

  /** Returns the methods whose callers call it instead, with all arguments. */
  String[] insteadOf() default {};
}
