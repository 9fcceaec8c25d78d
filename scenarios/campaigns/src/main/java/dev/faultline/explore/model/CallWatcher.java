package dev.faultline.explore.model;

import java.util.function.Supplier;

/** Surrounds each call of a handler or a check, so that one that never returns can be detected. */
public interface CallWatcher {
  CallWatcher NONE = Supplier::get;

  <T> T during(Supplier<T> call);
}
