package dev.faultline.workload;

import dev.faultline.history.Operation;
import java.util.Optional;

/** The sequence of one client's operations. */
interface OperationSource {
  /** The scheduled time that means that there are no more operations. */
  long NEVER = Long.MAX_VALUE;

  /**
   * Advances to the next operation.
   *
   * @param lastEnded when the client's last operation ended; only a closed loop uses it
   * @return its scheduled time in virtual nanoseconds; {@link #NEVER} if there are no more
   */
  long next(long lastEnded);

  /** Returns the operation scheduled now, given the client's last ended operation, if any. */
  Record operation(Optional<Operation> last);

  /** Returns whether the next operation waits for the previous one to end. */
  boolean isClosedLoop();
}
