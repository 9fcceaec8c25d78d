package dev.faultline.service;

import dev.faultline.values.About;

public sealed interface DecisionOperation {
  @About("Proposes a value for a key, and returns the decided value.")
  record Propose(
      @Key @About("the key to decide a value for, any text") String key,
      @About("the value, any text") String value)
      implements DecisionOperation {}
}
