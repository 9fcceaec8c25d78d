package dev.faultline.program.lockstep;

import dev.faultline.simulation.external.HangTimer;
import java.io.IOException;
import java.time.Duration;

/**
 * Limits the time that a real process may take for one step, and keeps its worker alive so long.
 */
public final class TurnWatchdog {
  public static final Duration LIMIT = Duration.ofSeconds(30);

  private final long pid;
  private final Runnable heartbeat;
  private final HangTimer timer = new HangTimer();

  public TurnWatchdog(long pid, Runnable heartbeat) {
    this.pid = pid;
    this.heartbeat = heartbeat;
  }

  /** Must be called after each {@link HangTimer#POLL_INTERVAL} of waiting. */
  public void poll() throws IOException {
    heartbeat.run();
    Duration cpu =
        ProcessHandle.of(pid)
            .flatMap(process -> process.info().totalCpuDuration())
            .orElse(Duration.ZERO);
    if (timer.poll(cpu.toNanos(), () -> Programs.isAsleep(pid)).compareTo(LIMIT) >= 0) {
      throw new IOException(
          "one of its processes has not finished its turn within "
              + LIMIT.toSeconds()
              + " s; simulated time does not advance while a statement or script runs, so no timeout ends an endless one");
    }
  }
}
