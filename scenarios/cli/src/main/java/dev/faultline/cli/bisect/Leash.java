package dev.faultline.cli.bisect;

/**
 * Ends a process, and what it started, together with this program. Ctrl-C reaches them by itself;
 * other ways to end a program do not.
 */
final class Leash {
  private final Thread hook;

  private Leash(Thread hook) {
    this.hook = hook;
  }

  /** Processes that are started while the program ends are what it still has to do. */
  static Leash on(Process process) {
    Thread hook = new Thread(() -> end(process));
    try {
      Runtime.getRuntime().addShutdownHook(hook);
    } catch (IllegalStateException ending) {
      // Nothing is to be done.
    }
    return new Leash(hook);
  }

  private static void end(Process process) {
    process.descendants().forEach(ProcessHandle::destroy);
    process.destroy();
  }

  /** The process has ended. */
  void loosen() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException ending) {
      // The hook finds nothing to end.
    }
  }
}
