package dev.faultline.protocols.replicated;

import dev.faultline.node.Context;
import java.time.Duration;

/**
 * When a leader opens sessions (Ongaro's dissertation, section 6.3). As long as some are free, at
 * once. When all are taken, each costs another client its own, and clients could deprive each other
 * for ever, none of them ever performing a command. So they are then opened one by one, each so
 * long after the last that whoever got it can use it: as long as a client waits for an answer.
 *
 * <p>The leader decides before a command enters the log; what is in the log takes effect.
 */
public final class Openings {
  private final Context<?> context;
  private final int most;
  private final long pauseNanos;
  private final Sessions sessions;
  private int underWay;
  private boolean opened;
  private long openedAt;

  /**
   * @param most how many sessions are kept; 0 for all
   * @param pause how long a client waits for an answer before it asks again
   */
  public Openings(Context<?> context, int most, Duration pause, Sessions sessions) {
    this.context = context;
    this.most = most;
    this.pauseNanos = pause.toNanos();
    this.sessions = sessions;
  }

  /** How many sessions are kept; 0 for all. */
  public int most() {
    return most;
  }

  /** A term as leader begins. */
  public void start() {
    underWay = 0;
    opened = false;
  }

  /** May a session be opened now? */
  public boolean mayOpen() {
    return most == 0 || sessions.count() + underWay < most || isDue();
  }

  private boolean isDue() {
    return underWay == 0 && (!opened || context.nanoTime() - openedAt >= pauseNanos);
  }

  /** The opening of a session has entered the log. */
  public void proposed() {
    underWay++;
  }

  /**
   * A session was opened while this server leads; it may have been an earlier leader that began to.
   */
  public void opened() {
    underWay = Math.max(0, underWay - 1);
    opened = true;
    openedAt = context.nanoTime();
  }
}
