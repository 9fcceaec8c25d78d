package dev.faultline.node;

import dev.faultline.disk.Cell;
import dev.faultline.disk.Disk;
import dev.faultline.disk.Journal;
import java.util.function.Supplier;

/**
 * The view of a disk that is used to write its initial content before the node first starts. The
 * underlying simulated disk is created lazily.
 */
final class InitialContentDisk implements Disk {
  private final Supplier<? extends Disk> disk;

  InitialContentDisk(Supplier<? extends Disk> disk) {
    this.disk = disk;
  }

  @Override
  public <T> Cell<T> cell(String name) {
    return disk.get().cell(name);
  }

  @Override
  public <R> Journal<R> journal(String name) {
    return disk.get().journal(name);
  }

  @Override
  public void sync(Runnable durable) {
    throw new UnsupportedOperationException("formatting needs no sync: its writes are durable");
  }

  @Override
  public void sync(Runnable durable, Runnable failed) {
    sync(durable);
  }
}
