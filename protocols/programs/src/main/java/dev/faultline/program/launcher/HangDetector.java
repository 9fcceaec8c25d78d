package dev.faultline.program.launcher;

import dev.faultline.simulation.external.HangTimer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Kills a worker that takes too long for one request. */
final class HangDetector {

  private final WorkerProcess process;
  private volatile @Nullable Call current;
  private volatile boolean hasKilled;

  private static final class Call {
    final long threadId = Thread.currentThread().threadId();
    final HangTimer timer = new HangTimer();
    volatile Duration timeout;

    Call(Duration timeout) {
      this.timeout = timeout;
    }
  }

  HangDetector(WorkerProcess process) {
    this.process = process;
    WorkerProcess.startDaemon("worker-watchdog", this::watch);
  }

  void begin(Duration timeout) {
    current = new Call(timeout);
  }

  /** Gives the current request its whole timeout again. */
  void restart() {
    Call call = current;
    if (call != null) {
      begin(call.timeout);
    }
  }

  void end() {
    current = null;
  }

  /** Changes the timeout of the current request; returns false unless this thread has made it. */
  boolean setTimeout(long threadId, Duration timeout) {
    Call call = current;
    if (call == null || call.threadId != threadId) {
      return false;
    }
    call.timeout = timeout;
    return true;
  }

  boolean hasKilled() {
    return hasKilled;
  }

  private void watch() {
    try {
      while (process.isAlive()) {
        Thread.sleep(HangTimer.POLL_INTERVAL);
        Call call = current;
        if (call != null && isOverdue(call)) {
          process.dumpThreads();
          if (call.equals(current)) {
            hasKilled = true;
            process.kill();
            return;
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isOverdue(Call call) {
    return call.timer.poll(process.cpuNanos(), process::isAsleep).compareTo(call.timeout) >= 0;
  }
}
