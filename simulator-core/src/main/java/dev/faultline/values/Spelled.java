package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * What people write for a component of a record in scenarios, where its own name does not do:
 * {@code do} is no name in Java. The constructor's complaints use this word too.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
@API(status = API.Status.STABLE)
public @interface Spelled {
  /** The key. */
  String value();
}
