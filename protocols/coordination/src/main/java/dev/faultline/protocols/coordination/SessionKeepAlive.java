package dev.faultline.protocols.coordination;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.node.TimerPhase;
import dev.faultline.protocols.coordination.TreeAnswer.Renewed;
import dev.faultline.protocols.coordination.TreeCommand.KeepAlive;
import dev.faultline.protocols.logs.LogMessage;
import dev.faultline.protocols.replicated.LogClient;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Keeps a client's session alive, and tracks when it was last renewed. It has its own log client,
 * so that heartbeats and calls never wait for each other.
 */
final class SessionKeepAlive {
  private final Context<?> context;
  private final LogClient<LogMessage, TreeCommand, TreeAnswer> log;
  private final Duration interval;
  private final Timer timer;
  private final LongSupplier delivered;
  private final Consumer<TreeAnswer> onResponse;

  /** The session id; 0 if there is no session. */
  private long session;

  /** The time at which the last successful heartbeat was first sent. */
  private long renewedAt;

  /** {@code delivered} supplies the number of the last delivered notification. */
  SessionKeepAlive(
      Context<?> context,
      LogClient<LogMessage, TreeCommand, TreeAnswer> log,
      Duration interval,
      LongSupplier delivered,
      Consumer<TreeAnswer> onResponse) {
    this.context = context;
    this.log = log;
    this.interval = interval;
    this.delivered = delivered;
    this.onResponse = onResponse;
    this.timer = context.timer("heartbeat", this::send);
  }

  /** Starts heartbeats for a new session, whose lease counts from {@code requestedAt}. */
  void begin(long opened, long requestedAt) {
    session = opened;
    renewedAt = requestedAt;
    scheduleNext(requestedAt, TimerPhase.firstDelay(context, interval));
  }

  void end() {
    session = 0;
    timer.cancel();
  }

  boolean isRenewedWithin(Duration time) {
    return session != 0 && context.nanoTime() - renewedAt < time.toNanos();
  }

  /** Sends one heartbeat at a time, because a new one would cancel the one still in flight. */
  private void send() {
    long sentAt = context.nanoTime();
    long renewing = session;
    log.invoke(
        new KeepAlive(session, delivered.getAsLong()),
        outcome -> {
          if (renewing == session && outcome instanceof Outcome.Ok<TreeAnswer>(TreeAnswer answer)) {
            if (answer instanceof Renewed) {
              renewedAt = sentAt;
            }
            scheduleNext(sentAt, interval);
            onResponse.accept(answer);
          }
        });
  }

  private void scheduleNext(long sentAt, Duration delay) {
    timer.restart(Math.max(0, delay.toNanos() - (context.nanoTime() - sentAt)));
  }
}
