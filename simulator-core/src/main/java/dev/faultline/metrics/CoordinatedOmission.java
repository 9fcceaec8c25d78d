package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.history.Disruptions;
import dev.faultline.history.Tally.Span;

/**
 * Coordinated omission: the time in which a closed loop sent almost nothing, so that operation
 * counts understate it. It covers outages and blocked clients; an open loop has none.
 *
 * @param loops 0 for an open loop
 * @param measured the part of the run after the warm-up
 */
record CoordinatedOmission(Disruptions found, int loops, Span measured) {

  static final String WHY = "without workload.rate a client that waits sends nothing else";

  static CoordinatedOmission of(Ending ending) {
    return new CoordinatedOmission(
        Traffic.of(ending).disruptions(),
        ending.readings().ledger().closedLoops(),
        new Span(ending.readings().period().from(), ending.duration()));
  }

  /** Returns whether the omitted time exceeds this share of a span. */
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

  /** Downgrades a pass to undecided if the omitted share of a span exceeds the tolerance. */
  GateMeasurement limit(GateMeasurement reading, double tolerated, Span span) {
    return reading.verdict() == Verdict.PASS && exceeds(tolerated, span)
        ? reading.undecided(WHY)
        : reading;
  }

  /** Downgrades a pass if brief errors plus blocked time exceed the tolerated share of time. */
  GateMeasurement limitLosses(GateMeasurement reading, double tolerated, Span span) {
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
  GateMeasurement limit(GateMeasurement reading, double tolerated) {
    return limit(reading, tolerated, measured);
  }
}
