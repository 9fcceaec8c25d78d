package dev.faultline.campaign.fuzz;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** The processor time that several campaigns share for shrinking their failures. */
public final class ShrinkCpuBudget {
  private final AtomicLong left;
  private final AtomicLong share = new AtomicLong();
  private int campaigns;

  /**
   * @param time the time per processor
   * @param processors the number of processors in use
   * @param campaigns the number of campaigns; time that one leaves unused goes to later ones
   */
  public ShrinkCpuBudget(Duration time, int processors, int campaigns) {
    this.left = new AtomicLong(time.multipliedBy(processors).toNanos());
    this.campaigns = campaigns;
  }

  /** Allots the next campaign an equal share of the remaining CPU time. */
  void next() {
    share.set(left.get() / Math.max(1, campaigns--));
  }

  /** Returns the current campaign's remaining CPU time, divided by the number of failures. */
  Duration among(int failures) {
    return Duration.ofNanos(Math.max(0, share.get()) / failures);
  }

  void spend(long nanos) {
    left.addAndGet(-nanos);
    share.addAndGet(-nanos);
  }
}
