package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.history.Tally.Span;
import java.util.List;

/**
 * The outages that counts of operations understate. A closed loop sends next to nothing during any
 * outage; and what waits through one that lasts to the end of the fault phase succeeds only because
 * the recovery ends the faults.
 *
 * @param why what to tell the user
 */
record BlindSpots(List<Span> outages, String why) {
  /** Those of availability and of the number of lost requests. */
  static BlindSpots ofCounts(Ending ending) {
    if (ending.readings().ledger().closedLoop()) {
      return ofLatency(ending);
    }
    return new BlindSpots(
        ending.end() > ending.duration()
            ? outagesOf(ending).stream().filter(each -> each.to() == ending.duration()).toList()
            : List.of(),
        "an outage lasted until the recovery ended the faults");
  }

  /** Those of latency, which does show how long an open loop waited. */
  static BlindSpots ofLatency(Ending ending) {
    return new BlindSpots(
        ending.readings().ledger().closedLoop() ? outagesOf(ending) : List.of(),
        "without workload.rate next to nothing is due during an outage");
  }

  private static List<Span> outagesOf(Ending ending) {
    return Traffic.of(ending).disruptions().outages();
  }

  /** The measured part of a run. */
  static Span wholeRun(Ending ending) {
    return new Span(ending.readings().period().from(), ending.duration());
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

  /** A pass becomes undecided where they take more of its time than the gate tolerates. */
  GateReading limit(GateReading reading, double tolerated, Span span) {
    return reading.verdict() == Verdict.PASS && exceed(tolerated, span)
        ? reading.undecided(why)
        : reading;
  }
}
