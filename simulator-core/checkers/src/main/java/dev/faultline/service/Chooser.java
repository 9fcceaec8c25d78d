package dev.faultline.service;

import dev.faultline.history.Operation;
import java.time.Duration;
import java.util.Optional;
import org.apiguardian.api.API;

/** Supplies the arguments of one generated operation: keys, numbers and values. */
@API(status = API.Status.STABLE)
public interface Chooser {
  /** Returns a key drawn from the workload's distribution; it is constant for one operation. */
  String key();

  /** Returns a key that was not yet chosen for this operation, or {@link #key} if all keys were. */
  String otherKey();

  /**
   * Counts a use of a key, and returns how many the workload's clients have counted before. With
   * it, a service can retire keys whose values grow.
   */
  default long countUse(String key) {
    return 0;
  }

  /** Returns a random integer from 1 to {@code most}. */
  long number(long most);

  /** Returns the server-side service time from the workload; it is constant for one operation. */
  default Duration work() {
    return Duration.ZERO;
  }

  /** Returns a string that no other operation of the run uses, for example as a value to write. */
  String unique();

  /** The text that this client last wrote to {@link #key}; {@code "none"} before it wrote any. */
  String lastWritten();

  /** Returns the client's last operation that has ended, if there is one. */
  Optional<Operation> last();
}
