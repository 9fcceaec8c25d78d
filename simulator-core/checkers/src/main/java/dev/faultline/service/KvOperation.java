package dev.faultline.service;

import dev.faultline.values.About;
import org.apiguardian.api.API;

/** The operations of a key-value store. */
@API(status = API.Status.STABLE)
public sealed interface KvOperation {
  /** Returns the key that the operation reads or writes. */
  String key();

  /** Reads a key. */
  @About("Reads the value of a key.")
  record Get(@Key @About("the key, any text") String key) implements KvOperation {}

  /** Replaces the value of a key. */
  @About("Replaces the value of a key.")
  record Put(
      @Key @About("the key, any text") String key, @About("the value, any text") String value)
      implements KvOperation {}

  /** Adds text at the end of a key's value; an absent key counts as empty. */
  @About("Appends text to a key's value; an absent key counts as empty.")
  record Append(
      @Key @About("the key, any text") String key, @About("the value, any text") String value)
      implements KvOperation {}

  /** Replaces the value of a key if it is the expected one; an absent key matches nothing. */
  @About("Compare-and-set: replaces the value of a key if it is the expected one.")
  record CompareAndSet(
      @Key @About("the key, any text") String key,
      @About("the expected current value") String expected,
      @About("the value, any text") String value)
      implements KvOperation {}
}
