package dev.faultline.protocols.replicated;

import dev.faultline.node.Context;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * A leader lease, during which the leader serves reads locally (Ongaro's dissertation, section
 * 6.4.1).
 *
 * <p>A server that hears from the leader votes for no other until the shortest election timeout has
 * passed on its clock. Once a quorum has acknowledged a round of heartbeats, no other leader can
 * exist for that long after the round was sent. The lease is shortened by the configured clock
 * error, because followers' clocks may run fast and the leader's slow.
 *
 * <p>The lease is evaluated lazily: each round only reads the clock, and the quorum is checked when
 * a read arrives, against the membership at that time.
 */
@API(status = API.Status.STABLE)
public final class Lease {
  private static final long BILLION = 1_000_000_000;

  private final Context<?> context;
  private final LeaseRules rules;
  private final boolean active;
  private final long lengthNanos;
  private final long lateNanos;
  private final Runnable firstUse;
  private final LateUse lateUse;
  private Round confirmed = Round.NONE;
  private Round open = Round.NONE;
  private boolean handedOver;
  private boolean used;

  /** A round of heartbeats and when, on the leader's clock, it was sent. */
  private record Round(long number, long sentAt) {
    static final Round NONE = new Round(0, 0);

    boolean exists() {
      return number > 0;
    }
  }

  /**
   * The lease settings.
   *
   * @param electionTimeout how long a server waits for a leader before it starts an election
   * @param clockError the maximum drift of a clock, in either direction
   */
  public record Settings(ReadMode reads, DurationRange electionTimeout, Drift clockError) {
    /** Returns the lease duration, counted from when the acknowledged heartbeats were sent. */
    public Duration length() {
      return Lease.length(electionTimeout.min(), clockError);
    }

    /** Returns the clock assumption on which the correctness of reads depends. */
    public ClockAssumption clocks() {
      return switch (reads) {
        case INDEX -> new ClockAssumption.None();
        case LEASE -> new ClockAssumption.Rates(clockError);
      };
    }

    /**
     * Requires that a lease lasts longer than the heartbeat interval, so that it can be renewed.
     *
     * @throws IllegalArgumentException if it does not
     */
    public void check(Duration heartbeat) {
      Duration length = length();
      if (reads == ReadMode.LEASE && length.compareTo(heartbeat) <= 0) {
        throw new IllegalArgumentException(
            "heartbeat must be shorter than a lease, which is the shortest election timeout minus the"
                + " clock error, got "
                + Durations.format(heartbeat)
                + " and "
                + Durations.format(length));
      }
    }
  }

  /**
   * Requires a clock error of at least 0% and below 100%.
   *
   * @throws IllegalArgumentException if the error is outside that range
   */
  public static void requireLasting(Drift clockError) {
    if (clockError.partsPerBillion() < 0 || clockError.partsPerBillion() >= BILLION) {
      throw new IllegalArgumentException(
          "clockError must be at least 0% and below 100%, or every lease would expire at once, got "
              + clockError);
    }
  }

  /** A listener for reads in the last tenth of a lease, or after a leadership transfer. */
  public interface LateUse {
    /**
     * Called when the leader serves such reads.
     *
     * @param age the age of the lease on the leader's clock, in nanoseconds
     * @param handedOver whether the leader has started a leadership transfer
     */
    void happened(long age, boolean handedOver);
  }

  /**
   * Checks whether a quorum of the current members has acknowledged a given heartbeat round or a
   * later one.
   */
  public interface Confirmation {
    boolean isConfirmed(long round);
  }

  /**
   * @param firstUse called at the first lease read of each term
   */
  public Lease(Context<?> context, LeaseRules rules, Settings settings, Runnable firstUse) {
    this(context, rules, settings, firstUse, (age, handedOver) -> {});
  }

  /**
   * @param firstUse called at the first lease read of each term
   * @param lateUse called at each late lease read
   */
  public Lease(
      Context<?> context, LeaseRules rules, Settings settings, Runnable firstUse, LateUse lateUse) {
    this.context = context;
    this.rules = rules;
    this.active = settings.reads() == ReadMode.LEASE;
    this.lengthNanos =
        rules.length(settings.electionTimeout().min(), settings.clockError()).toNanos();
    this.lateNanos = lengthNanos - lengthNanos / 10;
    this.firstUse = firstUse;
    this.lateUse = lateUse;
  }

  /**
   * Returns the lease duration for a maximum clock error, rounded down to nanoseconds.
   *
   * @param timeout how long followers honour the lease, on their own clocks
   */
  public static Duration length(Duration timeout, Drift clockError) {
    long error = clockError.partsPerBillion();
    if (timeout.toSeconds() < 4 && !timeout.isNegative() && Math.abs(error) < BILLION) {
      // The product fits in a long, and every restart computes it.
      return Duration.ofNanos(timeout.toNanos() * (BILLION - error) / (BILLION + error));
    }
    return timeout.multipliedBy(BILLION - error).dividedBy(BILLION + error);
  }

  /** Starts a term as leader, without a lease. */
  public void start() {
    confirmed = Round.NONE;
    open = Round.NONE;
    handedOver = false;
    used = false;
  }

  /**
   * Returns whether a new round of heartbeats is needed to renew the lease. Only one unacknowledged
   * round is tracked at a time.
   */
  public boolean wantsRound(Confirmation quorum) {
    if (active && open.exists()) {
      updateConfirmed(quorum);
    }
    return active && !open.exists();
  }

  /** Records that a round of heartbeats is about to be sent. */
  public void sent(long round) {
    if (active && !open.exists()) {
      open = new Round(round, context.nanoTime());
    }
  }

  /**
   * Gives up the lease for a leadership transfer. The target does not wait for election timeouts,
   * and may get the message at any time (end of section 6.4.1).
   */
  public void handOver() {
    handedOver = true;
  }

  /**
   * Returns whether the lease is valid, so that the leader may now serve the reads that arrived in
   * its term.
   */
  public boolean holds(Confirmation quorum) {
    if (!active || !isHeld(quorum)) {
      return false;
    }
    if (!used) {
      used = true;
      firstUse.run();
    }
    long age = context.nanoTime() - confirmed.sentAt();
    if (age >= lateNanos || handedOver) {
      lateUse.happened(age, handedOver);
    }
    return true;
  }

  private boolean isHeld(Confirmation quorum) {
    if (open.exists()) {
      updateConfirmed(quorum);
    }
    return confirmed.exists()
        && rules.isKept(handedOver)
        && rules.isRunning(context.nanoTime() - confirmed.sentAt(), lengthNanos)
        && quorum.isConfirmed(confirmed.number());
  }

  private void updateConfirmed(Confirmation quorum) {
    if (quorum.isConfirmed(open.number())) {
      confirmed = open;
      open = Round.NONE;
    }
  }
}
