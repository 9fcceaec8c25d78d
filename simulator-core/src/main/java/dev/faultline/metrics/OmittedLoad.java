package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.history.Disruptions;
import dev.faultline.history.Tally.Span;

/**
 * The time in which a closed loop sent next to nothing, so that counts of operations understate it
 * (coordinated omission): outages, and the waits of single clients. An open loop has none.
 *
 * @param loops 0 for an open loop
 * @param measured the part of the run after the warm-up
 */
record OmittedLoad(Disruptions found, int loops, Span measured) {

  static final String WHY = "without workload.rate a client that waits sends nothing else";

  static OmittedLoad of(Ending ending) {
    return new OmittedLoad(
        Traffic.of(ending).disruptions(),
        ending.readings().ledger().closedLoops(),
        new Span(ending.readings().period().from(), ending.duration()));
  }

  /** Whether it takes more than a share of some time. */
  boolean exceeds(double share, Span span) {
    if (loops == 0 || span.to() <= span.from()) {
      return false;
    }
    long outages =
        found.outages().stream()
            .mapToLong(each ->
                Math.max(0, Math.min(each.to(), span.to()) - Math.max(each.from(), span.from())))
            .sum();
    return (double) outages > share * (double) (span.to() - span.from())
        || found.blocked().share(span, loops) > share;
  }

  /** A pass becomes undecided where it takes more of a span than the gate tolerates. */
  GateReading limit(GateReading reading, double tolerated, Span span) {
    return reading.verdict() == Verdict.PASS && exceeds(tolerated, span)
        ? reading.undecided(WHY)
        : reading;
  }

  /**
   * The same where brief errors and blocked time together take more than that of the clients' time.
   */
  GateReading limitLosses(GateReading reading, double tolerated, Span span) {
    if (loops == 0 || span.to() <= span.from() || reading.verdict() != Verdict.PASS) {
      return reading;
    }
    double briefErrorNanos =
        found.bucketsIn(span.from(), span.to()).stream()
            .filter(bucket -> bucket.to() <= span.to())
            .mapToDouble(bucket -> (double) bucket.briefErrorNanos())
            .sum();
    double brief = briefErrorNanos / loops / (double) (span.to() - span.from());
    return brief > 0 && brief + found.blocked().share(span, loops) > tolerated
        ? reading.undecided(
            "errors and waits took a greater share of the clients' time, and " + WHY)
        : reading;
  }

  /** As {@link #limit(GateReading, double, Span)}, for the whole run. */
  GateReading limit(GateReading reading, double tolerated) {
    return limit(reading, tolerated, measured);
  }
}
