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
 * Keeps a client's session alive, and knows until when it cannot have ended. It asks beside the
 * client's calls, so that neither waits for the other.
 */
final class Heartbeat {
  private final Context<?> context;
  private final LogClient<LogMessage, TreeCommand, TreeAnswer> log;
  private final Duration interval;
  private final Timer timer;
  private final LongSupplier delivered;
  private final Consumer<TreeAnswer> answered;

  /** 0 while there is none. */
  private long session;

  /** When the last heartbeat that renewed the lease was first sent. */
  private long renewedAt;

  /**
   * @param delivered tells the number of the last notice that was handed on
   * @param answered gets the answers about the present session
   */
  Heartbeat(
      Context<?> context,
      LogClient<LogMessage, TreeCommand, TreeAnswer> log,
      Duration interval,
      LongSupplier delivered,
      Consumer<TreeAnswer> answered) {
    this.context = context;
    this.log = log;
    this.interval = interval;
    this.delivered = delivered;
    this.answered = answered;
    this.timer = context.timer("heartbeat", this::beat);
  }

  /**
   * A session has begun.
   *
   * @param askedAt when the client first asked for it
   */
  void begin(long opened, long askedAt) {
    session = opened;
    renewedAt = askedAt;
    beatAfter(askedAt, TimerPhase.firstDelay(context, interval));
  }

  void end() {
    session = 0;
    timer.cancel();
  }

  /** Was the lease renewed less than so long ago? */
  boolean isRenewedWithin(Duration time) {
    return session != 0 && context.nanoTime() - renewedAt < time.toNanos();
  }

  /** One at a time: where answers take longer than the interval, the next would abandon each. */
  private void beat() {
    long sentAt = context.nanoTime();
    long renewing = session;
    log.invoke(
        new KeepAlive(session, delivered.getAsLong()),
        outcome -> {
          if (renewing == session && outcome instanceof Outcome.Ok<TreeAnswer>(TreeAnswer answer)) {
            if (answer instanceof Renewed) {
              renewedAt = sentAt;
            }
            beatAfter(sentAt, interval);
            answered.accept(answer);
          }
        });
  }

  private void beatAfter(long sentAt, Duration delay) {
    timer.restart(Math.max(0, delay.toNanos() - (context.nanoTime() - sentAt)));
  }
}
