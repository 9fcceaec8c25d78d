package dev.faultline.values;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;

/**
 * Marks a configuration record with keys that it does not have, but that users know from another
 * tool. The error for such a key gives the advice instead of listing the valid keys.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Repeatable(UnknownKeyHint.All.class)
@API(status = API.Status.STABLE)
public @interface UnknownKeyHint {

  /** The unknown keys. */
  String[] keys();

  /** What to write instead, in words that follow "unknown key; ". */
  String advice();

  /** The container of several hints. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface All {

    /** The hints. */
    UnknownKeyHint[] value();
  }
}
