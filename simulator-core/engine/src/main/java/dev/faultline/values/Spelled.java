package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * Overrides the scenario key of a record component, for example when the key is a Java keyword such
 * as {@code do}. The constructor's error messages use this key too. On an enum constant, it
 * overrides the word for that constant.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD})
@API(status = API.Status.STABLE)
public @interface Spelled {
  /** The key as written in scenarios. */
  String value();
}
