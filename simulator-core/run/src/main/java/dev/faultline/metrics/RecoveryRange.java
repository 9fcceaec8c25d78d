package dev.faultline.metrics;

import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.NumberFormats;
import java.util.Optional;

/**
 * The bounds on a time to recover, if service came back while no operation was sent. Times are
 * nanoseconds from the start of the fault.
 */
public record RecoveryRange(long least, long most) {
  /** Returns the bounds; empty unless the last outage of a fault ended unobserved. */
  public static Optional<RecoveryRange> of(FaultImpact impact, ServiceLevels levels) {
    long start = impact.fault().from();
    return impact
        .recover()
        .measured()
        .map(nanos -> start + nanos)
        .filter(end -> !impact.outages().isEmpty() && impact.outages().getLast().to() == end)
        .flatMap(levels::unobservedEnd)
        .map(idle -> new RecoveryRange(Math.max(0, idle.from() - start), idle.to() - start));
  }

  boolean contains(long nanos) {
    return least < nanos && nanos < most;
  }

  /** Returns {@code 0.91–10.27 s}. */
  public String inWords() {
    return NumberFormats.stretch(least, most);
  }
}
