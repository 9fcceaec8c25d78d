package dev.faultline.service;

import dev.faultline.history.Operation;
import java.time.Duration;
import java.util.Optional;
import org.apiguardian.api.API;

/** Chooses what one operation of a generated workload is about. */
@API(status = API.Status.STABLE)
public interface Chooser {
  /** A key, by the popularity that the workload says; always the same for one operation. */
  String key();

  /** A key that was not chosen for this operation yet; {@link #key} where there is none left. */
  String otherKey();

  /** A whole number from 1 to a greatest one. */
  long number(long most);

  /** How much work it is for a server, as the workload says; always the same for one operation. */
  default Duration work() {
    return Duration.ZERO;
  }

  /** Text that no other operation of the run has. */
  String unique();

  /** The text that this client last wrote to {@link #key}; {@code "none"} before it wrote any. */
  String lastWritten();

  /** The client's last operation that has ended, if one has. */
  Optional<Operation> last();
}
