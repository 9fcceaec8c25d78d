package dev.faultline.maelstrom.workload.linkv;

import dev.faultline.service.Key;
import dev.faultline.values.About;

/** The operations of {@code lin-kv}, with the fields of their requests. */
public sealed interface LinKvOperation {
  long key();

  @About("Reads the value of a key.")
  record Read(@Key @About("the key, a number") long key) implements LinKvOperation {}

  @About("Replaces the value of a key.")
  record Write(@Key @About("the key, a number") long key, @About("the value, a number") long value)
      implements LinKvOperation {}

  @About("Compare-and-set: replaces the value of a key if it is the expected one.")
  record Cas(
      @Key @About("the key, a number") long key,
      @About("the expected value") long from,
      @About("the new value") long to)
      implements LinKvOperation {}
}
