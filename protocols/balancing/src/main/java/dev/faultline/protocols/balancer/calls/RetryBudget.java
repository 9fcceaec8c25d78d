package dev.faultline.protocols.balancer.calls;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.time.Duration;

/** Requests pay for retries, and what they paid expires (Finagle's {@code RetryBudget}). */
public final class RetryBudget {
  private static final int SLICES = 10;

  /** What a retry costs. Whole numbers, so that ten times 10% buy exactly one. */
  private static final long RETRY = 1_000_000;

  private final long deposit;
  private final long sliceNanos;

  /** What each of the latest slices of the window has added to the balance. */
  private final long[] slices = new long[SLICES];

  private int present;
  private long presentSince;
  private long balance;

  public record Settings(
      @About("Retries and hedges, as a share of the requests.") Share share,
      @About("So many more are allowed in each window, for nodes with few requests; 0 to 1000000.")
          int reserve,
      @About("How far back both are counted; above 0, at most 24h.") Duration window) {

    @Defaults
    public static final Settings DEFAULT = new Settings(new Share(0.1), 10, Duration.ofSeconds(10));

    public Settings {
      Require.between("reserve", reserve, 0, 1_000_000);
      Require.positive("window", window);
      Require.withinADay("window", window);
    }
  }

  public RetryBudget(Settings settings, long nowNanos) {
    this.deposit = Math.round(settings.share().value() * RETRY);
    this.sliceNanos = Math.ceilDiv(settings.window().toNanos(), SLICES);
    this.presentSince = nowNanos;
    this.balance = settings.reserve() * RETRY;
  }

  /** A request is sent for the first time. */
  public void deposit(long nowNanos) {
    expire(nowNanos);
    book(deposit);
  }

  /** Pays for a retry, if there is enough. */
  public boolean withdraw(long nowNanos) {
    expire(nowNanos);
    if (balance < RETRY) {
      return false;
    }
    book(-RETRY);
    return true;
  }

  private void book(long amount) {
    slices[present] += amount;
    balance += amount;
  }

  private void expire(long nowNanos) {
    long passed = (nowNanos - presentSince) / sliceNanos;
    presentSince += passed * sliceNanos;
    for (long left = Math.min(passed, SLICES); left > 0; left--) {
      present = (present + 1) % SLICES;
      book(-slices[present]);
    }
  }
}
