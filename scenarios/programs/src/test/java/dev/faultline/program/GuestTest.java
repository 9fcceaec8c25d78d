package dev.faultline.program;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test whose body runs in virtual time as the main thread of the node {@code n1}. It runs twice,
 * and must print the same both times.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Test
@ExtendWith(GuestTestRunner.class)
public @interface GuestTest {
  /** Returns overrides of the scenario, as for {@code --set}. */
  String[] value() default {};
}
