package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * Marks a configuration record that scenarios may also write as a single value, which then stands
 * for one of its keys: {@code db/query} for {@code { call: db/query }}. The record needs {@link
 * Defaults}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@API(status = API.Status.STABLE)
public @interface Shorthand {

  /** The key that a single value stands for. */
  String value();
}
