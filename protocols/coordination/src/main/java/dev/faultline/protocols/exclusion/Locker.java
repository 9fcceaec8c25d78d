package dev.faultline.protocols.exclusion;

import dev.faultline.node.Node;
import java.time.Duration;
import java.util.function.LongConsumer;

/**
 * A client's way to take one lock at a time.
 *
 * @param <M> the messages of its system
 */
public interface Locker<M> extends Node<M> {
  /**
   * Waits for a lock.
   *
   * @param granted gets its fencing token; 0 where there are none
   */
  void acquire(String lock, LongConsumer granted);

  /** May the holder begin work of this length, and send its write at the end? */
  boolean lastsFor(Duration work);

  /** Gives up the lock, or the wait for it. */
  void release(Runnable released);

  /**
   * Gives up a lock under which a write may still be on its way. One without a token must not be
   * released then: the next holder could read before that write arrives.
   */
  void abandon(Runnable abandoned);
}
