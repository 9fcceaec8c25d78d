package dev.faultline.simulation.loading;

import dev.faultline.simulation.Protocol;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * States the name of one of Faultline's own protocols, so that it is instantiated only if it is
 * used. A protocol without this annotation is instantiated at once, to ask for its name.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface BuiltInProtocol {
  /** The result of {@link Protocol#name}. */
  String value();
}
