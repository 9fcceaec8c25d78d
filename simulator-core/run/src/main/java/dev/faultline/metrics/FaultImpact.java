package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.fault.FaultLabels;
import dev.faultline.fault.FaultSpan;
import dev.faultline.servicelevel.RecoveryRange;
import dev.faultline.servicelevel.ServiceLevels;
import java.util.List;
import java.util.Optional;

/**
 * The impact of one fault; {@code docs/reference/figures.md} defines each metric. Times are virtual
 * nanoseconds.
 *
 * @param until the end of its impact period: the fault is over and service is back, or the next
 *     fault begins, or the fault phase ends
 * @param overlaps whether another fault was active at the same time
 * @param served the operations of the impact period that succeeded. If the next fault cuts it
 *     short, this, {@code lost} and {@code outages} include the rest of the dip in the run without
 *     later faults
 * @param lost those that did not, including those that were open when the fault was injected, less
 *     those that the same seed loses without it and later faults
 * @param outages the outages of the impact period, as far as it adds them to those of earlier
 *     faults
 * @param executedTwice duplicate executions, likewise; empty if the system does not report them
 * @param writesLost the lost writes that it adds to earlier faults; empty if the system does not
 *     report them, or if the reruns did not suffice to tell
 */
public record FaultImpact(
    FaultSpan fault,
    long until,
    boolean overlaps,
    long served,
    long lost,
    List<Availability.Outage> outages,
    TimeSinceFault detect,
    TimeSinceFault recover,
    Optional<Long> executedTwice,
    Optional<Long> writesLost) {
  public FaultImpact {
    outages = List.copyOf(outages);
  }

  /** Returns the impact of each fault that had an effect, in order. */
  public static List<FaultImpact> of(Ending ending) {
    return FaultImpactAnalysis.perFault(FaultImpactAnalysis.of(ending));
  }

  /** Returns the share of operations that succeeded, in [0, 1]; empty if there were none. */
  public Optional<Double> share() {
    return served + lost == 0 ? Optional.empty() : Optional.of((double) served / (served + lost));
  }

  /** Returns the total duration of the outages. */
  public long outageNanos() {
    return outages.stream().mapToLong(outage -> outage.to() - outage.from()).sum();
  }

  /** Returns whether the fault overlaps another, and has losses but no dip. */
  public boolean sharesDip() {
    return overlaps && lost > 0 && recover.equals(TimeSinceFault.NO_DIP);
  }

  /**
   * Returns the time to detect as gates and sweeps use it: an undetected fault that caused no
   * service dip is reported as "no dip", since it needed no detection.
   */
  public TimeSinceFault neededToDetect() {
    return detect.stayedOut() && recover.equals(TimeSinceFault.NO_DIP)
        ? TimeSinceFault.NO_DIP
        : detect;
  }

  /** Returns the bounds on {@link #recover}, if service came back while the load paused. */
  public Optional<RecoveryRange> recoveryRange(ServiceLevels levels) {
    return recover
        .measured()
        .flatMap(nanos -> RecoveryRange.of(levels, fault.from(), until, nanos));
  }

  /** Returns the phrase that names the fault in messages. */
  public String describe() {
    return FaultLabels.phrase(fault, ThresholdResultBuilder::time);
  }
}
