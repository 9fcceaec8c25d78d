package dev.faultline.disk;

import org.apiguardian.api.API;

/**
 * A node's durable state. A write is visible to its node at once and durable only when a sync that
 * was issued after it completes.
 *
 * <p>A crash may keep or lose each write that no completed sync covers, and may damage it. After a
 * failed sync the writes that it covered stay unspecified even when a later sync succeeds (the
 * PostgreSQL "fsyncgate" thread, 2018).
 */
@API(status = API.Status.STABLE)
public interface Disk {
  /**
   * Returns the cell with this name, for a small value such as a term and vote. The same name
   * always gives the same cell, also after a restart.
   */
  <T> Cell<T> cell(String name);

  /** Returns the journal with this name. The same name always gives the same journal. */
  <R> Journal<R> journal(String name);

  /**
   * Makes every earlier write of this node durable. Syncs complete in the order they were issued. A
   * sync that fails crashes the node.
   *
   * @param durable runs as a handler of its own once the writes are durable; never after a crash
   */
  void sync(Runnable durable);

  /**
   * Like {@link #sync(Runnable)}, for a node that survives a failing disk.
   *
   * @param failed runs instead of {@code durable} when the sync fails
   */
  void sync(Runnable durable, Runnable failed);
}
