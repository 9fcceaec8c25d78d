package dev.faultline.random;

import dev.faultline.values.Hash;

/**
 * The kinds of random decision in a run. Random values depend on the kind's name, not its position,
 * so adding a kind does not change the values of the others.
 */
public enum Decision {
  /** Whether a message is lost. */
  LOSS(Type.TIMED),
  /** Whether a message is delivered twice. */
  DUPLICATE(Type.TIMED),
  /** Whether a message is lost while its link is in the bad state of burst loss. */
  BURST_LOSS(Type.TIMED),
  /** The latency of a message. */
  DELAY(Type.DELAY),
  /** The latency of the second copy of a duplicated message. */
  DUPLICATE_DELAY(Type.DELAY),
  /** Whether and how a message is corrupted in transit. */
  CORRUPTION(Type.TIMED),
  /** How long a link stays in the good or bad state of burst loss. */
  BURST(Type.NUMBERED),
  /** The seed of the random generator of one handler invocation. */
  HANDLER(Type.TIMED),
  /** The service time of one message. */
  SERVICE_TIME(Type.DELAY),
  /** The duration of one disk sync. */
  SYNC(Type.DELAY),
  /** Whether an unsynced write survives a crash, is lost or is torn. */
  CRASHED_WRITE(Type.TIMED),
  /** Whether and how a record on disk is corrupted. */
  DISK_CORRUPTION(Type.TIMED),
  /** The origin, offset and drift of a node's clock. */
  CLOCK(Type.NUMBERED),
  /** When a fault rule next injects its fault, and for how long. */
  FAULT(Type.NUMBERED),
  /** Whether a triggered fault rule fires, after what delay, and for how long. */
  STRIKE(Type.TIMED),
  /** Which nodes a fault hits. */
  TARGET(Type.TIMED),
  /** When a client's next operation starts. */
  OPERATION_TIME(Type.NUMBERED),
  /** Which operation a client performs next. */
  OPERATION(Type.NUMBERED);

  /** How a decision is keyed: by an index or by time; a delay is keyed by time too. */
  private enum Type {
    NUMBERED,
    TIMED,
    DELAY
  }

  private final long key = Hash.of(name());
  private final Type type;

  Decision(Type type) {
    this.type = type;
  }

  /** Returns whether {@code when} in {@link Choices#bits} is a sequence index instead of a time. */
  boolean isNumbered() {
    return type == Type.NUMBERED;
  }

  /** Returns whether the random bits select a quantile of a latency or service time. */
  boolean isDelay() {
    return type == Type.DELAY;
  }

  /** Returns a 64-bit hash of the name. */
  public long key() {
    return key;
  }
}
