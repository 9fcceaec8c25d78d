package dev.faultline.explore.hash;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/** A state contains an object whose content cannot be read. */
public final class UnhashableStateException extends RuntimeException {
  private final String what;
  private @Nullable String field;

  UnhashableStateException(String what) {
    super(what, null, false, false);
    this.what = what;
  }

  /**
   * Notes a field on the way to the object; the innermost one that has a name in the source counts.
   */
  UnhashableStateException reachedThrough(Field via) {
    if (field == null && !via.isSynthetic() && !via.getDeclaringClass().isHidden()) {
      field = via.getDeclaringClass().getName() + "." + via.getName();
    }
    return this;
  }

  @Override
  public String getMessage() {
    return (field == null ? "a message, fact or callback" : "the field " + field)
        + " leads to "
        + what
        + ", whose state cannot be read; if that never affects behaviour, make the field static or annotate it with @IgnoredInStateHash";
  }
}
