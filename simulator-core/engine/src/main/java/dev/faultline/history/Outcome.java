package dev.faultline.history;

import org.apiguardian.api.API;

/**
 * How an operation ended for the client that asked for it.
 *
 * @param <R> the service's results
 */
@API(status = API.Status.STABLE)
public sealed interface Outcome<R> {
  /** The operation took effect and returned this result. */
  record Ok<R>(R result) implements Outcome<R> {}

  /** The operation certainly had no effect and never will. */
  record Failed<R>(String why) implements Outcome<R> {}

  /** The outcome is indeterminate: the operation may have taken effect, or may do so later. */
  record Unknown<R>() implements Outcome<R> {}
}
