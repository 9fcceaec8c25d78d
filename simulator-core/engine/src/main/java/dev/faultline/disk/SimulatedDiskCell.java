package dev.faultline.disk;

import dev.faultline.values.Share;

/** The implementation of {@link Cell}: the value that the node sees, and the durable value. */
final class SimulatedDiskCell<T> extends NamedDiskRegion<T> implements Cell<T> {

  private Stored<T> visible = new Stored.Empty<>();
  private Stored<T> durable = new Stored.Empty<>();

  SimulatedDiskCell(String name, SimulatedDisk disk) {
    super(name, disk);
  }

  @Override
  public Stored<T> read() {
    return disk.read(visible);
  }

  @Override
  public void write(T value) {
    visible = new Stored.Value<>(value);
    disk.written(new UnsyncedWrite(this, UnsyncedWrite.Kind.SET, 0, value, disk.admitWrite()));
  }

  @Override
  void persist(UnsyncedWrite write) {
    durable = stored(write.value());
  }

  @Override
  void persistTorn(UnsyncedWrite write, Object value) {
    durable = damage(value);
  }

  @Override
  boolean rot(Share share) {
    if (durable instanceof Stored.Value<T>(T value) && disk.rots(this, 0, share)) {
      Stored<T> found = damage(value);
      if (visible.equals(durable)) {
        visible = found;
      }
      durable = found;
      return true;
    }
    return false;
  }

  @Override
  void reopen() {
    visible = durable;
  }

  @Override
  void wipe() {
    visible = new Stored.Empty<>();
    durable = new Stored.Empty<>();
  }
}
