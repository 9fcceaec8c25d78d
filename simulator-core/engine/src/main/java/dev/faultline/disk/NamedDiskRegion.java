package dev.faultline.disk;

import dev.faultline.values.Hash;
import dev.faultline.values.Share;
import org.jspecify.annotations.Nullable;

/** A named part of a disk: a cell or a journal that holds values of type {@code T}. */
abstract sealed class NamedDiskRegion<T> permits SimulatedDiskCell, SimulatedDiskJournal {
  final SimulatedDisk disk;
  private final long key;

  private final String name;

  NamedDiskRegion(String name, SimulatedDisk disk) {
    this.disk = disk;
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

  /** Persists a torn write of this value. */
  abstract void persistTorn(UnsyncedWrite write, Object value);

  /** Damages each durable value with this probability, and returns whether any was damaged. */
  abstract boolean rot(Share share);

  /** Resets the visible state to the durable state, after a crash. */
  abstract void reopen();

  abstract void wipe();

  @SuppressWarnings("unchecked") // The value is a T, or a corrupted copy of one.
  final Stored<T> stored(@Nullable Object value) {
    return value == null ? new Stored.Empty<>() : new Stored.Value<>((T) value);
  }

  /** Damages a value: it reads as garbage if checksums are off, and as damaged otherwise. */
  final Stored<T> damage(Object value) {
    Object garbage = disk.garbage(this, value);
    return garbage == null ? new Stored.Damaged<>() : stored(garbage);
  }
}
