package dev.faultline.disk;

/**
 * The callback of one sync that nothing waits for, such as the kernel's write-back. Slowing such a
 * sync does not count as an effect of a fault.
 */
public final class BackgroundSync implements Runnable {
  private final String setting;
  private final Runnable action;
  private boolean isAwaited;
  private Runnable listener = () -> {};

  /**
   * @param setting the system's setting that makes requests wait for syncs
   */
  public BackgroundSync(String setting, Runnable action) {
    this.setting = setting;
    this.action = action;
  }

  public String setting() {
    return setting;
  }

  /** Notes that something has begun to wait for this sync. */
  public void markAwaited() {
    isAwaited = true;
    listener.run();
  }

  boolean isAwaited() {
    return isAwaited;
  }

  void onAwaited(Runnable next) {
    listener = next;
  }

  @Override
  public void run() {
    action.run();
  }
}
