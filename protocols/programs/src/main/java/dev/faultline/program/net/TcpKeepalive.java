package dev.faultline.program.net;

import dev.faultline.program.kernel.ProcessTimers;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The two ways in which a connection that sends nothing notices a dead peer: keepalive (RFC 9293,
 * 3.8.4) and zero-window probes (3.8.6.1).
 */
final class TcpKeepalive {
  private static final long FIRST_WINDOW_PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long MAX_WINDOW_PROBE_NANOS = TimeUnit.SECONDS.toNanos(120);

  private final ProcessTimers timers;
  private final TcpConnection connection;
  private ProcessTimers.@Nullable Timeout keepalive;
  private ProcessTimers.@Nullable Timeout window;
  private long lastHeard;
  private int unanswered;

  TcpKeepalive(ProcessTimers timers, TcpConnection connection) {
    this.timers = timers;
    this.connection = connection;
    this.lastHeard = timers.nanoTime();
  }

  void answered() {
    lastHeard = timers.nanoTime();
    unanswered = 0;
  }

  void restartKeepalive() {
    cancel(keepalive);
    if (connection.socket.option(TcpSocket.SO_KEEPALIVE) != 0) {
      keepalive = timers.schedule(untilIdle(), this::keepAlive);
    }
  }

  private long untilIdle() {
    return lastHeard + nanos(TcpSocket.TCP_KEEPIDLE) - timers.nanoTime();
  }

  private void keepAlive() {
    if (untilIdle() > 0) {
      restartKeepalive();
    } else if (unanswered++ < connection.socket.option(TcpSocket.TCP_KEEPCNT)) {
      connection.probe();
      keepalive = timers.schedule(nanos(TcpSocket.TCP_KEEPINTVL), this::keepAlive);
    } else {
      connection.timeOut();
    }
  }

  /** Probes for as long as the connection cannot send. */
  void watchWindow() {
    cancel(window);
    probeWindowAfter(FIRST_WINDOW_PROBE_NANOS);
  }

  private void probeWindowAfter(long delay) {
    window =
        timers.schedule(
            delay,
            () -> {
              if (connection.isStalled()) {
                connection.probe();
                probeWindowAfter(Math.min(2 * delay, MAX_WINDOW_PROBE_NANOS));
              }
            });
  }

  void stop() {
    cancel(keepalive);
    cancel(window);
  }

  private long nanos(String option) {
    return TimeUnit.SECONDS.toNanos(connection.socket.option(option));
  }

  private static void cancel(ProcessTimers.@Nullable Timeout timeout) {
    if (timeout != null) {
      timeout.cancel(false);
    }
  }
}
