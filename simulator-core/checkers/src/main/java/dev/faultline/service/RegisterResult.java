package dev.faultline.service;

import java.util.Optional;
import org.apiguardian.api.API;

/** The results of a register. */
@API(status = API.Status.STABLE)
public sealed interface RegisterResult {
  /** The result of a read: the value, or empty if it was never written. */
  record Found(Optional<String> value) implements RegisterResult {}

  /** The result of a write. */
  record Written() implements RegisterResult {}

  /** The result of a compare-and-set: whether the value matched and was replaced. */
  record Swapped(boolean matched) implements RegisterResult {}
}
