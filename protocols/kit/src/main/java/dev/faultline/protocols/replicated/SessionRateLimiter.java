package dev.faultline.protocols.replicated;

import dev.faultline.node.Context;
import java.time.Duration;

/**
 * A leader's rate limiter for session registrations (Ongaro's dissertation, section 6.3). While the
 * session table has room, there is no limit. When it is full, each registration evicts another
 * session, and clients could livelock by evicting each other. Sessions are then registered one at a
 * time, one client timeout apart, so that each can be used.
 *
 * <p>The leader applies the limit before proposing; a registration in the log always takes effect.
 */
public final class SessionRateLimiter {
  private final Context<?> context;
  private final int most;
  private final long pauseNanos;
  private final Sessions sessions;
  private int inFlight;
  private boolean opened;
  private long openedAt;

  /**
   * @param most the maximum number of sessions; 0 for no limit
   * @param pause the retry timeout of clients
   */
  public SessionRateLimiter(Context<?> context, int most, Duration pause, Sessions sessions) {
    this.context = context;
    this.most = most;
    this.pauseNanos = pause.toNanos();
    this.sessions = sessions;
  }

  public int most() {
    return most;
  }

  public void start() {
    inFlight = 0;
    opened = false;
  }

  /** Returns whether a registration may be proposed now. */
  public boolean mayOpen() {
    return most == 0 || sessions.count() + inFlight < most || hasPauseElapsed();
  }

  private boolean hasPauseElapsed() {
    return inFlight == 0 && (!opened || context.nanoTime() - openedAt >= pauseNanos);
  }

  /** Records that a registration was appended to the log. */
  public void proposed() {
    inFlight++;
  }

  /** Records that a registration was applied, which an earlier leader may have proposed. */
  public void opened() {
    inFlight = Math.max(0, inFlight - 1);
    opened = true;
    openedAt = context.nanoTime();
  }
}
