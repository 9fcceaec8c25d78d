package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.history.Tally.Span;
import java.util.List;

/**
 * The outages that counts of operations understate, because a closed loop sends next to nothing
 * during one (coordinated omission). An open loop has none.
 *
 * @param measured the part of the run after the warm-up
 */
record ClosedLoopOutages(List<Span> outages, Span measured) {

  static final String WHY = "without workload.rate next to nothing is due during an outage";

  static ClosedLoopOutages of(Ending ending) {
    return new ClosedLoopOutages(
        ending.readings().ledger().closedLoop()
            ? Traffic.of(ending).disruptions().outages()
            : List.of(),
        new Span(ending.readings().period().from(), ending.duration()));
  }

  /** Whether they take more than a share of some time. */
  boolean exceed(double share, Span span) {
    long covered =
        outages.stream()
            .mapToLong(each ->
                Math.max(0, Math.min(each.to(), span.to()) - Math.max(each.from(), span.from())))
            .sum();
    return (double) covered > share * (double) Math.max(0, span.to() - span.from());
  }

  /** A pass becomes undecided where they take more of a span than the gate tolerates. */
  GateReading limit(GateReading reading, double tolerated, Span span) {
    return reading.verdict() == Verdict.PASS && exceed(tolerated, span)
        ? reading.undecided(WHY)
        : reading;
  }

  /** The same for the whole run. */
  GateReading limit(GateReading reading, double tolerated) {
    return limit(reading, tolerated, measured);
  }
}
