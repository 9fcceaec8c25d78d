package dev.faultline.campaign.fuzz;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** The processor time that several campaigns share for shrinking their failures. */
public final class ShrinkBudget {
  private final AtomicLong left;
  private final AtomicLong share = new AtomicLong();
  private int campaigns;

  /**
   * @param time of each processor
   * @param processors how many are at work
   * @param campaigns how many share it; what one leaves is for the next ones
   */
  public ShrinkBudget(Duration time, int processors, int campaigns) {
    this.left = new AtomicLong(time.multipliedBy(processors).toNanos());
    this.campaigns = campaigns;
  }

  /** The next campaign begins to make its failures small. */
  void next() {
    share.set(left.get() / Math.max(1, campaigns--));
  }

  /** A fair part of what the present campaign has left. */
  Duration among(int failures) {
    return Duration.ofNanos(Math.max(0, share.get()) / failures);
  }

  void spend(long nanos) {
    left.addAndGet(-nanos);
    share.addAndGet(-nanos);
  }
}
