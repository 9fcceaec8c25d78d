package dev.faultline.disk;

import org.apiguardian.api.API;

/** A view of a disk that prefixes the names of cells and journals. Syncs cover the whole disk. */
@API(status = API.Status.STABLE)
public record NamedDisk(String name, Disk disk) implements Disk {
  @Override
  public <T> Cell<T> cell(String cell) {
    return disk.cell(prefixed(cell));
  }

  @Override
  public <R> Journal<R> journal(String journal) {
    return disk.journal(prefixed(journal));
  }

  private String prefixed(String store) {
    return name + "/" + store;
  }

  @Override
  public void sync(Runnable durable) {
    disk.sync(durable);
  }

  @Override
  public void sync(Runnable durable, Runnable failed) {
    disk.sync(durable, failed);
  }
}
