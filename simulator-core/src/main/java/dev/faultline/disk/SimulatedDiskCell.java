package dev.faultline.disk;

import org.jspecify.annotations.Nullable;

/** The implementation of {@link Cell}: the value that the node sees, and the durable value. */
final class SimulatedDiskCell<T> extends DiskStore implements Cell<T> {
  private final SimulatedDisk disk;
  private Stored<T> visible = new Stored.Empty<>();
  private Stored<T> durable = new Stored.Empty<>();

  SimulatedDiskCell(String name, SimulatedDisk disk) {
    super(name);
    this.disk = disk;
  }

  @Override
  public Stored<T> read() {
    return visible;
  }

  @Override
  public void write(T value) {
    visible = new Stored.Value<>(value);
    disk.written(new UnsyncedWrite(this, UnsyncedWrite.Kind.SET, 0, value, disk.hasRoom()));
  }

  @Override
  @SuppressWarnings("unchecked")
  void persist(UnsyncedWrite write) {
    Object value = write.value();
    durable = value == null ? new Stored.Empty<>() : new Stored.Value<>((T) value);
  }

  @Override
  @SuppressWarnings("unchecked")
  void persistDamaged(UnsyncedWrite write, @Nullable Object garbage) {
    durable = garbage == null ? new Stored.Damaged<>() : new Stored.Value<>((T) garbage);
  }

  @Override
  void rot(BitRot rot) {
    if (durable instanceof Stored.Value<T>(T value) && rot.damages(this, 0)) {
      Object garbage = rot.garbage(this, 0, value);
      @SuppressWarnings("unchecked")
      Stored<T> found = garbage == null ? new Stored.Damaged<>() : new Stored.Value<>((T) garbage);
      if (visible.equals(durable)) {
        visible = found;
      }
      durable = found;
    }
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
