package dev.faultline.protocols.cache;

import java.util.function.Consumer;

/** The rules of the cache that flaws override. Sections are those of Nishtala and others. */
public class CacheSafetyRules {
  /** §3.2.1: an invalidation voids the key's lease, even if there is no entry to delete. */
  public boolean voidsLease(boolean hadEntry) {
    return true;
  }

  /**
   * §2: a write changes the database first, and then invalidates the cache.
   *
   * @param database performs the write, and then runs its argument
   * @param cache performs the invalidation, and then runs its argument
   */
  public void write(Consumer<Runnable> database, Consumer<Runnable> cache, Runnable done) {
    database.accept(() -> cache.accept(done));
  }
}
