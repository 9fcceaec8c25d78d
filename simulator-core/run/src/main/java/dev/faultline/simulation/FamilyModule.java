package dev.faultline.simulation;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names the module with the {@linkplain PluginLoader providers} that a {@link Protocol} needs for
 * campaigns. That module depends on the protocol's, so a build can have the protocol without it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface FamilyModule {
  /** Returns the id of the Maven artifact. */
  String artifact();

  /** Returns the keys of the gates that the module adds to the scenario language. */
  String[] gates() default {};
}
