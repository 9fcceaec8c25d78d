package dev.faultline.service;

import dev.faultline.values.About;

public sealed interface DecisionOperation {
  @About("Proposes a value for a key; the answer is the value that was decided.")
  record Propose(
      @Key @About("what is decided about, any text") String key,
      @About("the value, any text") String value)
      implements DecisionOperation {}
}
