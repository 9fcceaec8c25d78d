package dev.faultline.protocols.balancer.calls;

import dev.faultline.node.Context;
import dev.faultline.trace.Level;
import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.BitSet;

/** Fails requests at once while many fail anyway (Resilience4j's, with a window by count). */
public final class CircuitBreaker {
  private final Context<?> context;
  private final Settings settings;

  /** Which of the latest requests failed, in a ring. */
  private final BitSet failed = new BitSet();

  private State state = State.CLOSED;

  /** When it opened, or last allowed trials. */
  private long sinceNanos;

  private int permits;

  // Since the last change of state.
  private long ended;
  private int failures;

  private int period;

  public record Settings(
      @About(
              "It opens when so many requests of the window, or of the trials, have failed; above 0%.")
          Share threshold,
      @About("How many of the latest requests count; it never opens after fewer. 1 to 100000.")
          int window,
      @About("How long it refuses everything; above 0, at most 24h.") Duration openFor,
      @About("How many requests it lets through then, to decide whether it closes; 1 to 100000.")
          int trials) {

    @Defaults
    public static final Settings DEFAULT =
        new Settings(new Share(0.5), 100, Duration.ofSeconds(5), 10);

    public Settings {
      if (threshold.value() == 0) {
        throw new IllegalArgumentException(
            "threshold: at 0% the breaker opens though nothing fails; expected more, such as 50%");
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

  /** The breaker of the node is in another state. */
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
    public String inWords() {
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

  /** Lets a request through, if one may go. */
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

  /** Again and again while it is half open: a trial that is lost or cancelled decides nothing. */
  private void allowTrials() {
    if (state == State.OPEN) {
      become(State.HALF_OPEN);
    }
    sinceNanos = context.nanoTime();
    permits = settings.trials();
  }

  /** Counts the changes of state: a request of an earlier period says nothing about the present. */
  public int period() {
    return period;
  }

  /** A request has ended that was admitted in some {@link #period}. */
  public void ended(int admittedIn, boolean succeeded) {
    if (admittedIn != period) {
      return;
    }
    int size = state == State.CLOSED ? settings.window() : settings.trials();
    int place = (int) (ended++ % size);
    failures += (succeeded ? 0 : 1) - (failed.get(place) ? 1 : 0);
    failed.set(place, !succeeded);
    if (ended < size) {
      return;
    }
    if ((double) failures / size >= settings.threshold().value()) {
      become(State.OPEN);
    } else if (state == State.HALF_OPEN) {
      become(State.CLOSED);
    }
  }

  private void become(State next) {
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
