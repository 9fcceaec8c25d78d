package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * A one-sentence description of a setting or type: its meaning, unit and limits. The YAML schema,
 * {@code list} and editors show it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD, ElementType.TYPE})
@API(status = API.Status.STABLE)
public @interface About {
  /** The description. */
  String value();
}
