package dev.faultline.disk;

import dev.faultline.values.Share;

/** The implementation of {@link Journal}: the records that the node sees, and the durable ones. */
final class SimulatedDiskJournal<R> extends NamedDiskRegion<R> implements Journal<R> {

  private final JournalRecordRange<R> visible = new JournalRecordRange<>();

  /** An empty slot here is a hole: a record that never reached the disk. */
  private final JournalRecordRange<R> durable = new JournalRecordRange<>();

  /**
   * Below this position, the durable records have no holes and are the visible ones. A crash has to
   * restore only the rest, so its cost does not grow with the length of the journal.
   */
  private long agreedUpTo;

  SimulatedDiskJournal(String name, SimulatedDisk disk) {
    super(name, disk);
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
    return disk.read(visible.get(position));
  }

  @Override
  public void append(R record) {
    disk.written(
        new UnsyncedWrite(
            this, UnsyncedWrite.Kind.APPEND, visible.end(), record, disk.admitWrite()));
    visible.add(new Stored.Value<>(record));
  }

  @Override
  public void truncate(long size) {
    requireWithin(size, "truncate to");
    if (size < visible.end()) {
      visible.cutFrom(size);
      agreedUpTo = Math.min(agreedUpTo, size);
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
      case SET, APPEND -> put(write.position(), shared(write));
    }
  }

  /** Returns the visible record if it is this write's, so that recovery reads fewer objects. */
  private Stored<R> shared(UnsyncedWrite write) {
    Object written = write.value();
    return written != null
            && visible.holds(write.position())
            && visible.get(write.position()) instanceof Stored.Value<R> seen
            && seen.value() == written
        ? seen
        : stored(written);
  }

  @Override
  void persistTorn(UnsyncedWrite write, Object value) {
    put(write.position(), damage(value));
  }

  @Override
  boolean rot(Share share) {
    boolean damagedAny = false;
    agreedUpTo = 0;
    for (long i = durable.first(); i < durable.end(); i++) {
      Stored<R> original = durable.get(i);
      if (original instanceof Stored.Value<R>(R record) && disk.rots(this, i, share)) {
        damagedAny = true;
        Stored<R> found = damage(record);
        durable.set(i, found);
        if (visible.holds(i) && visible.get(i).equals(original)) {
          visible.set(i, found);
        }
      }
    }
    return damagedAny;
  }

  @Override
  void reopen() {
    while (durable.end() > durable.first()
        && durable.get(durable.end() - 1) instanceof Stored.Empty) {
      durable.cutFrom(durable.end() - 1);
    }
    for (long i = Math.max(agreedUpTo, durable.first()); i < durable.end(); i++) {
      if (durable.get(i) instanceof Stored.Empty) {
        durable.set(i, new Stored.Damaged<>());
      }
    }
    visible.copyFrom(durable, agreedUpTo);
    agreedUpTo = durable.end();
  }

  @Override
  void wipe() {
    visible.clear();
    durable.clear();
    agreedUpTo = 0;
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
