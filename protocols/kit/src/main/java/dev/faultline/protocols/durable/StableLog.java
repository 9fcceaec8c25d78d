package dev.faultline.protocols.durable;

import org.apiguardian.api.API;

/**
 * A durable log of changes, kept on the local disk or replicated over several servers.
 *
 * @param <C> a change: an immutable record
 */
@API(status = API.Status.STABLE)
public interface StableLog<C> {
  void append(C change);

  /** Runs an action once all changes so far are durable. */
  void sync(Runnable action);
}
