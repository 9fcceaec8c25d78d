package dev.faultline.program.wire;

/** What a run's diagnostics say about a program, although the run continues. */
public enum NoticeKind {
  NATIVE_LIBRARY("native libraries were not found"),
  NATIVE_FUNCTION("native functions were not found"),
  CHILD_PROCESS("programs for child processes were not found"),
  JDK_MODULE("modules of the JDK were not found"),
  FLIGHT_RECORDER("JFR events were not recorded"),
  THREAD_MONITORING("ThreadMXBean reported no locks, CPU time, contention or allocation"),
  WATCH_SERVICE("a WatchService looked for changes once a second"),
  SIMULATOR_CLASS("a logged exception names a class of the simulator");

  private final String description;

  NoticeKind(String description) {
    this.description = description;
  }

  public String description() {
    return description;
  }
}
