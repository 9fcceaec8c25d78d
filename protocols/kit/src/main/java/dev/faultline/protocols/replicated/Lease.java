package dev.faultline.protocols.replicated;

import dev.faultline.node.Context;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * How long a leader may answer reads on its own: Ongaro's dissertation, section 6.4.1.
 *
 * <p>A server that hears the leader helps nobody else to lead until the shortest election timeout
 * has passed on its clock. So when a quorum has answered a round of heartbeats, nobody else leads
 * until then, counted from when the round was sent. The servers' clocks may run fast and the
 * leader's slow, each by as much as the configuration says; the lease is shorter by that.
 *
 * <p>Nothing happens while nobody reads, but for one reading of the clock with each round: whether
 * a quorum has answered is asked when a read comes, of the members in force then.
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
   * What a configuration says of leases.
   *
   * @param electionTimeout how long a server hears no leader before it stands for election
   * @param clockError how much faster or slower than true time a clock runs at most
   */
  public record Settings(ReadMode reads, DurationRange electionTimeout, Drift clockError) {
    /** How long a lease lasts, from when the heartbeats were sent that a quorum answered. */
    public Duration length() {
      return Lease.length(electionTimeout.min(), clockError);
    }

    /** What has to be true of clocks for reads to be right. */
    public ClockAssumption clocks() {
      return switch (reads) {
        case INDEX -> new ClockAssumption.None();
        case LEASE -> new ClockAssumption.Rates(clockError);
      };
    }

    /**
     * Makes sure that leases outlast heartbeats: one that ends before the next can prolong it is of
     * no use.
     *
     * @throws IllegalArgumentException when they do not
     */
    public void check(Duration heartbeat) {
      Duration length = length();
      if (reads == ReadMode.LEASE && length.compareTo(heartbeat) <= 0) {
        throw new IllegalArgumentException(
            "heartbeat is shorter than a lease, which is the shortest election timeout less what"
                + " clocks may be off, got "
                + Durations.format(heartbeat)
                + " and "
                + Durations.format(length));
      }
    }
  }

  /**
   * Limits how wrong clocks may be.
   *
   * @throws IllegalArgumentException when no lease would last
   */
  public static void requireLasting(Drift clockError) {
    if (clockError.partsPerBillion() < 0 || clockError.partsPerBillion() >= BILLION) {
      throw new IllegalArgumentException(
          "clockError is at least 0% and below 100%, or no lease would last, got " + clockError);
    }
  }

  /** Hears of reads in the last tenth of a lease's time, or after the leader handed over. */
  public interface LateUse {
    /**
     * A leader answers reads so.
     *
     * @param age of the lease on the leader's clock, in nanoseconds
     * @param handedOver has it told another server to take over?
     */
    void happened(long age, boolean handedOver);
  }

  /** Tells whether a quorum of the present members has answered a round or a later one. */
  public interface Confirmation {
    boolean isConfirmed(long round);
  }

  /**
   * @param firstUse called when a leader answers reads by its lease for the first time in its term
   */
  public Lease(Context<?> context, LeaseRules rules, Settings settings, Runnable firstUse) {
    this(context, rules, settings, firstUse, (age, handedOver) -> {});
  }

  /**
   * @param firstUse called when a leader answers reads by its lease for the first time in its term
   * @param lateUse called whenever it does so late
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
   * The length of a lease when all clocks are off by at most so much, rounded down to nanoseconds.
   *
   * @param timeout for how long others honour it, on their own clocks
   */
  public static Duration length(Duration timeout, Drift clockError) {
    long error = clockError.partsPerBillion();
    return timeout.multipliedBy(BILLION - error).dividedBy(BILLION + error);
  }

  /** A term as leader begins: no lease yet. */
  public void start() {
    confirmed = Round.NONE;
    open = Round.NONE;
    handedOver = false;
    used = false;
  }

  /** Is a round wanted that could prolong the lease? One at a time is enough. */
  public boolean wantsRound(Confirmation quorum) {
    if (active && open.exists()) {
      settle(quorum);
    }
    return active && !open.exists();
  }

  /** A round of heartbeats is about to be sent. */
  public void sent(long round) {
    if (active && !open.exists()) {
      open = new Round(round, context.nanoTime());
    }
  }

  /**
   * Another server was told to take over. It need not wait until the followers lose patience, and
   * the message may reach it at any time; so this leader has no lease any more (section 6.4.1,
   * end).
   */
  public void handOver() {
    handedOver = true;
  }

  /** May reads that came in this term be answered right now? */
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
      settle(quorum);
    }
    return confirmed.exists()
        && rules.isKept(handedOver)
        && rules.isRunning(context.nanoTime() - confirmed.sentAt(), lengthNanos)
        && quorum.isConfirmed(confirmed.number());
  }

  private void settle(Confirmation quorum) {
    if (quorum.isConfirmed(open.number())) {
      confirmed = open;
      open = Round.NONE;
    }
  }
}
