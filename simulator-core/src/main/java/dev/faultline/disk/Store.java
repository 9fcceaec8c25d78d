package dev.faultline.disk;

import dev.faultline.values.Hash;
import org.jspecify.annotations.Nullable;

/** The base class of cells and journals: a named part of a disk. */
abstract sealed class Store permits CellStore, JournalStore {
  private final long key;

  private final String name;

  Store(String name) {
    this.name = name;
    this.key = Hash.of(name);
  }

  String name() {
    return name;
  }

  /** Returns a hash of the name, for the keys of random draws. */
  final long key() {
    return key;
  }

  /** Makes a write durable. */
  abstract void persist(Write write);

  /**
   * Persists a torn write.
   *
   * @param garbage the corrupted value that reads return; null if checksums detect the damage
   */
  abstract void persistDamaged(Write write, @Nullable Object garbage);

  /** Damages the durable values that {@code rot} selects. */
  abstract void rot(BitRot rot);

  /** Resets the visible state to the durable state, after a crash. */
  abstract void reopen();

  /** Erases all content. */
  abstract void wipe();

  /** Selects the durable values that bit rot damages, and what they turn into. */
  interface BitRot {
    boolean damages(Store store, long position);

    @Nullable Object garbage(Store store, long position, Object value);
  }
}
