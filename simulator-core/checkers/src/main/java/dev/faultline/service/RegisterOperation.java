package dev.faultline.service;

import dev.faultline.values.About;
import org.apiguardian.api.API;

/** The operations of a register. */
@API(status = API.Status.STABLE)
public sealed interface RegisterOperation {
  /** Reads the value. */
  @About("Reads the value.")
  record Read() implements RegisterOperation {}

  /** Replaces the value. */
  @About("Replaces the value.")
  record Write(@About("the value, any text") String value) implements RegisterOperation {}

  /** Replaces the value if it is the expected one; an unwritten register matches nothing. */
  @About("Compare-and-set: replaces the value if it is the expected one.")
  record CompareAndSet(
      @About("the expected current value") String expected,
      @About("the value, any text") String value)
      implements RegisterOperation {}
}
