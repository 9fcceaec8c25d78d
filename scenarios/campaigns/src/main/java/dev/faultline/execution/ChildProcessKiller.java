package dev.faultline.execution;

/**
 * Kills a child process and its descendants when this JVM exits. Ctrl-C reaches them anyway, but
 * other signals do not.
 */
public final class ChildProcessKiller {
  private final Thread hook;

  private ChildProcessKiller(Thread hook) {
    this.hook = hook;
  }

  /**
   * Installs a shutdown hook that kills the process. A process started during shutdown is cleanup
   * work, and is not killed.
   */
  public static ChildProcessKiller on(Process process) {
    Thread hook = new Thread(() -> end(process));
    try {
      Runtime.getRuntime().addShutdownHook(hook);
    } catch (IllegalStateException ending) {
      // The JVM is already shutting down.
    }
    return new ChildProcessKiller(hook);
  }

  private static void end(Process process) {
    process.descendants().forEach(ProcessHandle::destroy);
    process.destroy();
  }

  /** Removes the shutdown hook once the process has ended. */
  public void cancel() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException ending) {
      // The hook is already running, and has nothing to kill.
    }
  }
}
