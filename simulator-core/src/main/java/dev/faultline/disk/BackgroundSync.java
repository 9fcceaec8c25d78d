package dev.faultline.disk;

/**
 * The callback of a sync that nothing waits for, such as the kernel's write-back. Slowing such a
 * sync does not count as an effect of a fault.
 *
 * @param setting the system's setting that makes requests wait for syncs
 */
public record BackgroundSync(String setting) implements Runnable {
  @Override
  public void run() {}
}
