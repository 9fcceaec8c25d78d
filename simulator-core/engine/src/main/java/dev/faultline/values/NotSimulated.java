package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * Lists keys of the real system that a configuration record does not have. A scenario may state
 * them: their values are dropped, and one warning names them all. Any other unknown key is an
 * error.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(NotSimulated.All.class)
@API(status = API.Status.STABLE)
public @interface NotSimulated {
  /**
   * The keys; each text may have several, separated by white space. A key that ends in {@code *} is
   * a prefix. Keys that the record has are skipped, so the real system's complete list will do.
   */
  String[] value();

  /** The setting that comes closest to these keys, to which the warning points. */
  String see() default "";

  /** The container of several lists. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface All {
    /** The lists. */
    NotSimulated[] value();
  }
}
