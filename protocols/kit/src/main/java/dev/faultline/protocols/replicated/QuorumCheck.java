package dev.faultline.protocols.replicated;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Check-quorum: a leader steps down if no quorum responds, so that clients and servers look for
 * another (Ongaro's dissertation, section 6.2). It checks once per election timeout, which avoids
 * work for each response.
 */
public final class QuorumCheck {
  private final boolean active;
  private final Duration interval;
  private final BooleanSupplier mayStayLeader;
  private final Runnable stepDown;
  private final Timer timer;

  /**
   * @param active whether the check is enabled
   * @param mayStayLeader returns whether a quorum has responded since its previous call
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

  public void start() {
    if (active) {
      timer.restart(interval);
    }
  }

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
