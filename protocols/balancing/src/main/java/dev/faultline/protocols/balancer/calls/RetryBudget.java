package dev.faultline.protocols.balancer.calls;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.time.Duration;

/** A retry budget as in Finagle's {@code RetryBudget}: requests deposit tokens that expire. */
public final class RetryBudget {
  private static final int SLICES = 10;

  /** The cost of a retry. Amounts are integers, so ten deposits of 10% buy exactly one retry. */
  private static final long RETRY_COST = 1_000_000;

  private final long deposit;
  private final long sliceNanos;

  /** For each time slice of the window, its deposits minus its withdrawals. */
  private final long[] slices = new long[SLICES];

  private int currentSlice;
  private long sliceStartNanos;
  private long balance;

  public record Settings(
      @About("The allowed retries and hedges, as a share of the requests.") Share share,
      @About("The extra retries allowed per window, for nodes with few requests; 0 to 1000000.")
          int reserve,
      @About("The window for counting requests and retries; above 0, at most 24h.")
          Duration window) {

    @Defaults
    public static final Settings DEFAULT = new Settings(new Share(0.1), 10, Duration.ofSeconds(10));

    public Settings {
      Require.between("reserve", reserve, 0, 1_000_000);
      Require.positive("window", window);
      Require.withinADay("window", window);
    }
  }

  public RetryBudget(Settings settings, long nowNanos) {
    this.deposit = Math.round(settings.share().value() * RETRY_COST);
    this.sliceNanos = Math.ceilDiv(settings.window().toNanos(), SLICES);
    this.sliceStartNanos = nowNanos;
    this.balance = settings.reserve() * RETRY_COST;
  }

  public void deposit(long nowNanos) {
    expire(nowNanos);
    addToBalance(deposit);
  }

  /** Withdraws the cost of a retry; returns false if the balance is too low. */
  public boolean withdraw(long nowNanos) {
    expire(nowNanos);
    if (balance < RETRY_COST) {
      return false;
    }
    addToBalance(-RETRY_COST);
    return true;
  }

  private void addToBalance(long amount) {
    slices[currentSlice] += amount;
    balance += amount;
  }

  private void expire(long nowNanos) {
    long passed = (nowNanos - sliceStartNanos) / sliceNanos;
    sliceStartNanos += passed * sliceNanos;
    for (long left = Math.min(passed, SLICES); left > 0; left--) {
      currentSlice = (currentSlice + 1) % SLICES;
      addToBalance(-slices[currentSlice]);
    }
  }
}
