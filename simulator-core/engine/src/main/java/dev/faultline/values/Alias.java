package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * Gives a setting further keys, such as the common name {@code replicas} for a real system's {@code
 * replication_factor}. Scenarios may use any of them, and are always written with the setting's own
 * key. An alias that is declared for several settings sets them all, and one that is the key of
 * another setting is ignored.
 *
 * <p>It stands on the setting's component, or on a record with {@link #of} for a setting in one of
 * its sections.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.TYPE})
@Repeatable(Alias.All.class)
@API(status = API.Status.STABLE)
public @interface Alias {
  /**
   * The further keys. One may be a path into a map of the same record, such as {@code
   * replication.class}.
   */
  String[] value();

  /** On a record, the path of the setting, such as {@code hdfs.dfs.replication}. */
  String of() default "";

  /** The unit that a plain number has under these keys, such as {@code KiB}. */
  String unit() default "";

  /** A further key outside the configuration, such as {@code workload.work}. */
  @API(status = API.Status.INTERNAL)
  String inScenario() default "";

  /** The container of several aliases. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target({ElementType.RECORD_COMPONENT, ElementType.TYPE})
  @interface All {
    /** The aliases. */
    Alias[] value();
  }
}
