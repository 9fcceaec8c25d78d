package dev.faultline.protocols.exclusion;

import dev.faultline.node.Node;
import dev.faultline.servicelevel.OperationLabels;
import java.time.Duration;
import java.util.function.LongConsumer;

/** A lock client, which holds at most one lock at a time; {@code M} is the message type. */
public interface Locker<M> extends Node<M> {
  /** Waits for a lock, and passes its fencing token to {@code granted}; 0 if it has no tokens. */
  void acquire(String lock, LongConsumer granted);

  /** Returns whether the lock will stay valid for work of this length and the write after it. */
  boolean lastsFor(Duration work);

  /** Releases the lock, or stops waiting for it. */
  void release(Runnable released);

  /**
   * Gives up a lock while a write may still be in flight. A lock without fencing tokens must be
   * left to expire, or the next holder could read before that write arrives.
   */
  void abandon(Runnable abandoned);

  /** Names the errors of the lock service in these labels from now on, if it has any. */
  default void reportErrorsTo(OperationLabels labels) {}
}
