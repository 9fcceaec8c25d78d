package dev.faultline.protocols.durable;

import org.apiguardian.api.API;

/**
 * Where a program writes what it must not forget: on its own disk, or in a log that several servers
 * keep.
 *
 * @param <C> a change: an immutable record
 */
@API(status = API.Status.STABLE)
public interface StableLog<C> {
  void append(C change);

  /** Runs an action once everything written so far is safe. */
  void sync(Runnable action);
}
