package dev.faultline.program;

import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Maps the operations of a service to a program's own client library. It runs on a client node, and
 * may use threads, sockets and files.
 *
 * <p>An implementation has a public constructor that takes the host names of the servers as a
 * {@code List<String>}. An instance performs one operation at a time, always on the same thread,
 * which is interrupted when the operation times out. If it is still busy when the next operation
 * begins, a further instance is created.
 *
 * @param <O> the service's operations
 * @param <R> the service's results
 */
@API(status = API.Status.STABLE)
public interface ClientAdapter<O, R extends @Nullable Object> {

  /**
   * Performs an operation, and blocks until it has a result. Only that of the service {@code
   * custom} may be null, and is then recorded as the empty string.
   *
   * @throws OperationFailedException if the operation certainly had no effect and never will
   * @throws Exception if its outcome is unknown
   */
  R invoke(O operation) throws Exception;
}
