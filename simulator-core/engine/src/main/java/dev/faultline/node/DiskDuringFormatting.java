package dev.faultline.node;

import dev.faultline.disk.Cell;
import dev.faultline.disk.Disk;
import dev.faultline.disk.Journal;
import java.util.function.Supplier;

/** A lazily created disk, as seen while its initial content is written before the first start. */
record DiskDuringFormatting(Supplier<? extends Disk> disk) implements Disk {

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
    throw new UnsupportedOperationException(
        "sync must not be called while a disk is formatted: those writes are already durable");
  }

  @Override
  public void sync(Runnable durable, Runnable failed) {
    sync(durable);
  }
}
