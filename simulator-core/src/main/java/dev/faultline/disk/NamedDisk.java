package dev.faultline.disk;

import org.apiguardian.api.API;

/**
 * A part of a disk: its cells and journals have names of their own. Syncs cover all of the disk.
 */
@API(status = API.Status.STABLE)
public record NamedDisk(String name, Disk disk) implements Disk {
  @Override
  public <T> Cell<T> cell(String cell) {
    return disk.cell(inside(cell));
  }

  @Override
  public <R> Journal<R> journal(String journal) {
    return disk.journal(inside(journal));
  }

  private String inside(String store) {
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
