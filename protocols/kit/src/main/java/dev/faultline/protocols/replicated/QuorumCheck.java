package dev.faultline.protocols.replicated;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A leader that no quorum answers steps down, so that clients and servers look for another:
 * Ongaro's dissertation, section 6.2. It looks once in an election timeout who has answered since
 * the last time, so that nothing has to be done for each answer.
 */
public final class QuorumCheck {
  private final boolean active;
  private final Duration interval;
  private final BooleanSupplier mayStayLeader;
  private final Runnable stepDown;
  private final Timer timer;

  /**
   * @param active does the system have this check?
   * @param mayStayLeader judges by who has answered since this was last asked
   */
  public QuorumCheck(
      Context<?> context,
      boolean active,
      DurationRange electionTimeout,
      BooleanSupplier mayStayLeader,
      Runnable stepDown) {
    this.active = active;
    this.interval = electionTimeout.max();
    this.mayStayLeader = mayStayLeader;
    this.stepDown = stepDown;
    this.timer = context.timer("quorum check", this::check);
  }

  /** The server leads from now on. */
  public void start() {
    if (active) {
      timer.restart(interval);
    }
  }

  /** The server leads no more. */
  public void stop() {
    timer.cancel();
  }

  private void check() {
    if (mayStayLeader.getAsBoolean()) {
      timer.restart(interval);
    } else {
      stepDown.run();
    }
  }
}
