package dev.faultline.disk;

import org.jspecify.annotations.Nullable;

/** The implementation of {@link Journal}: the records that the node sees, and the durable ones. */
final class JournalStore<R> extends DiskStore implements Journal<R> {
  private final SimulatedDisk disk;
  private final RecordRange<R> visible = new RecordRange<>();

  /**
   * The records that are durable. An empty slot is a hole: a record that never reached the disk.
   */
  private final RecordRange<R> durable = new RecordRange<>();

  JournalStore(String name, SimulatedDisk disk) {
    super(name);
    this.disk = disk;
  }

  @Override
  public long first() {
    return visible.first();
  }

  @Override
  public long size() {
    return visible.end();
  }

  @Override
  public Stored<R> read(long position) {
    return visible.get(position);
  }

  @Override
  public void append(R record) {
    disk.written(
        new UnsyncedWrite(this, UnsyncedWrite.Kind.APPEND, visible.end(), record, disk.hasRoom()));
    visible.add(new Stored.Value<>(record));
  }

  @Override
  public void truncate(long size) {
    requireWithin(size, "truncate to");
    if (size < visible.end()) {
      visible.cutFrom(size);
      disk.written(new UnsyncedWrite(this, UnsyncedWrite.Kind.TRUNCATE, size, null, true));
    }
  }

  @Override
  public void dropBefore(long position) {
    requireWithin(position, "drop before");
    if (position > visible.first()) {
      visible.cutBefore(position);
      disk.written(new UnsyncedWrite(this, UnsyncedWrite.Kind.DROP, position, null, true));
    }
  }

  private void requireWithin(long position, String what) {
    if (position < visible.first() || position > visible.end()) {
      throw new IllegalArgumentException(
          "cannot "
              + what
              + " "
              + position
              + ": the journal has positions "
              + visible.first()
              + " to "
              + visible.end());
    }
  }

  @Override
  void persist(UnsyncedWrite write) {
    switch (write.kind()) {
      case TRUNCATE -> durable.cutFrom(write.position());
      case DROP -> durable.cutBefore(write.position());
      case SET, APPEND -> put(write.position(), stored(write.value()));
    }
  }

  @Override
  void persistDamaged(UnsyncedWrite write, @Nullable Object garbage) {
    if (write.kind() == UnsyncedWrite.Kind.APPEND) {
      put(write.position(), damaged(garbage));
    }
  }

  @Override
  void rot(BitRot rot) {
    for (long i = durable.first(); i < durable.end(); i++) {
      Stored<R> original = durable.get(i);
      if (original instanceof Stored.Value<R>(R record) && rot.damages(this, i)) {
        Stored<R> found = damaged(rot.garbage(this, i, record));
        durable.set(i, found);
        if (visible.holds(i) && visible.get(i).equals(original)) {
          visible.set(i, found);
        }
      }
    }
  }

  @Override
  void reopen() {
    while (durable.end() > durable.first()
        && durable.get(durable.end() - 1) instanceof Stored.Empty) {
      durable.cutFrom(durable.end() - 1);
    }
    for (long i = durable.first(); i < durable.end(); i++) {
      if (durable.get(i) instanceof Stored.Empty) {
        durable.set(i, damaged(null));
      }
    }
    visible.copyFrom(durable);
  }

  @Override
  void wipe() {
    visible.clear();
    durable.clear();
  }

  @SuppressWarnings("unchecked") // The record is an R, or a corrupted copy of one.
  private Stored<R> stored(@Nullable Object record) {
    return record == null ? new Stored.Empty<>() : new Stored.Value<>((R) record);
  }

  /** Returns what a damaged record reads as: garbage if checksums are off, otherwise Damaged. */
  private Stored<R> damaged(@Nullable Object garbage) {
    return garbage == null ? new Stored.Damaged<>() : stored(garbage);
  }

  private void put(long position, Stored<R> record) {
    while (durable.end() < position) {
      durable.add(new Stored.Empty<>());
    }
    if (durable.end() == position) {
      durable.add(record);
    } else {
      durable.set(position, record);
    }
  }
}
