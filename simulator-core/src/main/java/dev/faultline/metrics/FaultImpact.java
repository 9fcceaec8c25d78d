package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.fault.FaultSpan;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * What one fault did; {@code docs/reference/figures.md} defines each figure. Times are virtual
 * nanoseconds.
 *
 * @param until the end of its stretch: the fault is over, and service is back or no longer awaited
 * @param overlaps did another fault go on with it? What happened then counts for both
 * @param served operations of the stretch that succeeded
 * @param lost those that did not, and those that were open when it struck and did not
 * @param outages as far as they lie in the stretch
 * @param executedTwice until the next fault; empty where the system does not tell
 * @param writesLost likewise
 */
@API(status = API.Status.STABLE)
public record FaultImpact(
    FaultSpan fault,
    long until,
    boolean overlaps,
    long served,
    long lost,
    List<Availability.Outage> outages,
    TimeTo detect,
    TimeTo recover,
    Optional<Long> executedTwice,
    Optional<Long> writesLost) {
  public FaultImpact {
    outages = List.copyOf(outages);
  }

  /** That of each fault that did something, in order. */
  public static List<FaultImpact> of(Ending ending) {
    return Impacts.of(ending).map(Impacts::all).orElse(List.of());
  }

  /** The share that was served, in [0, 1]; empty of no operations. */
  public Optional<Double> share() {
    return served + lost == 0 ? Optional.empty() : Optional.of((double) served / (served + lost));
  }

  /** The outages together. */
  public long outageNanos() {
    return outages.stream().mapToLong(outage -> outage.to() - outage.from()).sum();
  }

  /**
   * The time to detect as checks and sweeps take it: nobody has to notice a fault without a dip.
   */
  public TimeTo neededToDetect() {
    return detect.stayedOut() && recover.equals(TimeTo.NO_DIP) ? TimeTo.NO_DIP : detect;
  }

  /** Whether it has no time to recover because the losses of a peak before it hide its own. */
  boolean mayHideDip() {
    return recover.equals(TimeTo.UNTOLD) && served > 0;
  }

  /** How a judgement names its fault. */
  String inWords() {
    return inWords(fault);
  }

  static String inWords(FaultSpan fault) {
    return "the " + fault.kind() + " fault at " + Measured.time(fault.from());
  }
}
