package dev.faultline.protocols.balancer.calls;

import dev.faultline.node.Context;
import dev.faultline.trace.Level;
import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.BitSet;

/** A circuit breaker with a count-based sliding window, as in Resilience4j. */
public final class CircuitBreaker {
  private final Context<?> context;
  private final Settings settings;

  /** A ring buffer that marks which of the latest requests failed. */
  private final BitSet failed = new BitSet();

  private State state = State.CLOSED;

  /** The time at which the breaker opened or last allowed trial requests. */
  private long sinceNanos;

  private int permits;

  // The number of requests that have ended since the last state change.
  private long ended;
  private int failures;

  private int period;

  public record Settings(
      @About(
              "The failure rate, in the window or among the trial requests, at which the breaker opens; above 0%.")
          Share threshold,
      @About(
              "The size of the sliding window in requests; the breaker opens only once it is full. 1 to 100000.")
          int window,
      @About("How long the breaker stays open and rejects all requests; above 0, at most 24h.")
          Duration openFor,
      @About(
              "How many trial requests the half-open breaker admits to decide whether it closes; 1 to 100000.")
          int trials) {

    @Defaults
    public static final Settings DEFAULT =
        new Settings(new Share(0.5), 100, Duration.ofSeconds(5), 10);

    public Settings {
      if (threshold.value() == 0) {
        throw new IllegalArgumentException(
            "threshold: must be above 0%, such as 50%; at 0% the circuit breaker opens without any failure");
      }
      Require.between("window", window, 1, 100_000);
      Require.between("trials", trials, 1, 100_000);
      Require.positive("openFor", openFor);
      Require.withinADay("openFor", openFor);
    }
  }

  public enum State {
    CLOSED,
    OPEN,
    HALF_OPEN
  }

  public record BreakerChanged(State state) implements Level {
    @Override
    public String level() {
      return "openBreakers";
    }

    @Override
    public long value() {
      return state == State.CLOSED ? 0 : 1;
    }

    @Override
    public String describe() {
      return switch (state) {
        case CLOSED -> "closed its circuit breaker";
        case OPEN -> "opened its circuit breaker";
        case HALF_OPEN -> "let trials through its circuit breaker";
      };
    }
  }

  public CircuitBreaker(Context<?> context, Settings settings) {
    this.context = context;
    this.settings = settings;
  }

  /** Returns whether a request may pass. While half open, this uses up a trial permit. */
  public boolean admit() {
    if (state == State.CLOSED) {
      return true;
    }
    if (context.nanoTime() - sinceNanos >= settings.openFor().toNanos()) {
      allowTrials();
    }
    if (permits == 0) {
      return false;
    }
    permits--;
    return true;
  }

  /**
   * Makes the breaker half open and grants permits for trial requests. This repeats while it stays
   * half open, because a trial request may be lost or cancelled.
   */
  private void allowTrials() {
    if (state == State.OPEN) {
      transitionTo(State.HALF_OPEN);
    }
    sinceNanos = context.nanoTime();
    permits = settings.trials();
  }

  /** Returns the number of state changes so far, by which {@link #ended} drops stale results. */
  public int period() {
    return period;
  }

  /** Records the result of a request that was admitted in the given {@link #period}. */
  public void ended(int admittedIn, boolean succeeded) {
    if (admittedIn != period) {
      return;
    }
    int size = state == State.CLOSED ? settings.window() : settings.trials();
    int slot = (int) (ended++ % size);
    failures += (succeeded ? 0 : 1) - (failed.get(slot) ? 1 : 0);
    failed.set(slot, !succeeded);
    if (ended < size) {
      return;
    }
    if ((double) failures / size >= settings.threshold().value()) {
      transitionTo(State.OPEN);
    } else if (state == State.HALF_OPEN) {
      transitionTo(State.CLOSED);
    }
  }

  private void transitionTo(State next) {
    state = next;
    period++;
    sinceNanos = context.nanoTime();
    permits = 0;
    ended = 0;
    failures = 0;
    failed.clear();
    context.report(new BreakerChanged(next));
  }
}
