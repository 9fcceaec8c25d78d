package dev.faultline.random;

import dev.faultline.values.Hash;
import org.apiguardian.api.API;

/**
 * The kinds of random decision in a run. Random values depend on the kind's name, not its position,
 * so adding a kind does not change the values of the others.
 */
@API(status = API.Status.STABLE)
public enum Decision {
  /** Whether a message is lost. */
  LOSS,
  /** Whether a message is delivered twice. */
  DUPLICATE,
  /** Whether a message is lost while its link is in the bad state of burst loss. */
  BURST_LOSS,
  /** The latency of a message. */
  DELAY,
  /** The latency of the second copy of a duplicated message. */
  DUPLICATE_DELAY,
  /** Whether and how a message is corrupted in transit. */
  CORRUPTION,
  /** How long a link stays in the good or bad state of burst loss. */
  BURST,
  /** The seed of the random generator of one handler invocation. */
  HANDLER,
  /** The service time of one message. */
  SERVICE_TIME,
  /** The duration of one disk sync. */
  SYNC,
  /** Whether an unsynced write survives a crash, is lost or is torn. */
  CRASHED_WRITE,
  /** Whether and how a record on disk is corrupted. */
  DISK_CORRUPTION,
  /** The origin, offset and drift of a node's clock. */
  CLOCK,
  /** When a fault rule next injects its fault, and for how long. */
  FAULT,
  /** Whether a triggered fault rule fires, after what delay, and for how long. */
  STRIKE,
  /** Which nodes a fault hits. */
  TARGET,
  /** When a client's next operation starts. */
  OPERATION_TIME,
  /** Which operation a client performs next. */
  OPERATION;

  private final long key = Hash.of(name());

  /**
   * Returns whether decisions of this kind are identified by an index in a sequence rather than by
   * virtual time; see the parameter {@code when} of {@link Choices#bits}.
   */
  boolean isNumbered() {
    return switch (this) {
      case BURST, CLOCK, FAULT, OPERATION_TIME, OPERATION -> true;
      case LOSS,
          DUPLICATE,
          BURST_LOSS,
          DELAY,
          DUPLICATE_DELAY,
          CORRUPTION,
          HANDLER,
          SERVICE_TIME,
          SYNC,
          CRASHED_WRITE,
          DISK_CORRUPTION,
          STRIKE,
          TARGET ->
          false;
    };
  }

  /**
   * Returns whether decisions of this kind sample a duration, by selecting a quantile of its
   * distribution.
   */
  boolean isDelay() {
    return switch (this) {
      case DELAY, DUPLICATE_DELAY, SERVICE_TIME, SYNC -> true;
      case LOSS,
          DUPLICATE,
          BURST_LOSS,
          CORRUPTION,
          BURST,
          HANDLER,
          CRASHED_WRITE,
          DISK_CORRUPTION,
          CLOCK,
          FAULT,
          STRIKE,
          TARGET,
          OPERATION_TIME,
          OPERATION ->
          false;
    };
  }

  /** Returns a 64-bit hash of the name. */
  public long key() {
    return key;
  }
}
