package dev.faultline.disk;

import dev.faultline.values.Hash;
import org.jspecify.annotations.Nullable;

/** The base class of cells and journals: a named part of a disk. */
abstract sealed class DiskStore permits SimulatedDiskCell, JournalStore {
  private final long key;

  private final String name;

  DiskStore(String name) {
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
  abstract void persist(UnsyncedWrite write);

  /**
   * Persists a torn write.
   *
   * @param garbage the corrupted value that reads return; null if checksums detect the damage
   */
  abstract void persistDamaged(UnsyncedWrite write, @Nullable Object garbage);

  /** Damages the durable values that {@code rot} selects. */
  abstract void rot(BitRot rot);

  /** Resets the visible state to the durable state, after a crash. */
  abstract void reopen();

  /** Erases all content. */
  abstract void wipe();

  /** Selects the durable values that bit rot damages, and what they turn into. */
  interface BitRot {
    boolean damages(DiskStore store, long position);

    @Nullable Object garbage(DiskStore store, long position, Object value);
  }
}
