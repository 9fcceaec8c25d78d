package dev.faultline.program;

import org.apiguardian.api.API;

/**
 * Thrown by a {@link ClientAdapter} for an operation that certainly had no effect and never will.
 */
@API(status = API.Status.STABLE)
public final class OperationFailedException extends Exception {

  public OperationFailedException(String reason) {
    super(reason);
  }
}
