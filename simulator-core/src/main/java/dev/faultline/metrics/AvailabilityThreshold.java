package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.Disruptions;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationStats;
import dev.faultline.history.Readings;
import dev.faultline.history.Tally;
import dev.faultline.history.Tally.Span;
import dev.faultline.metrics.Availability.Outage;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Of the operations that were due in the fault phase at least this share succeeds. Undecided when
 * none was due, or the share is met although some never started.
 *
 * @param of only operations of the kind with this name count
 */
@About("Least share of the operations that succeed.")
public record AvailabilityThreshold(Share atLeast, Optional<String> of) implements Validation {
  /** For operations of all kinds. */
  public AvailabilityThreshold(Share atLeast) {
    this(atLeast, Optional.empty());
  }

  @Override
  public String name() {
    return "availability" + of.map(kind -> "." + kind).orElse("");
  }

  @Override
  public boolean readsHistory() {
    return false;
  }

  @Override
  public Judgement judge(Ending ending) {
    Traffic traffic = Traffic.of(ending);
    OperationStats stats = traffic.measured();
    Optional<Tally.Served> served =
        of.isEmpty() ? served(stats) : Optional.ofNullable(traffic.byKind().get(of.get()));
    if (served.isEmpty()) {
      return Measured.nothing(
          "no operation"
              + ofKind()
              + " was due"
              + Measured.afterWarmUp(ending)
              + (of.isEmpty() && stats.counts().total() > 0
                  ? " that counts for availability"
                  : ""));
    }
    GateReading reading = read(served.get(), stats, traffic.disruptions());
    if (of.isEmpty()) {
      reading =
          reading.saying(Measured.with(reading.words(), List.of(longestOutage(traffic, ending))));
    }
    reading = reading.onAppliedLoad(stats, ending.readings());
    OmittedLoad omitted = OmittedLoad.of(ending);
    reading = byTime(omitted.limit(reading, tolerated()), omitted, omitted.measured());
    return GateDoubts.ofLoad(reading.judgement(name(), expected(), ending), ending);
  }

  /** Buckets do not tell the kinds of operation apart. */
  private GateReading byTime(GateReading reading, OmittedLoad omitted, Span span) {
    return of.isEmpty() ? omitted.limitLosses(reading, tolerated(), span) : reading;
  }

  /** The same limit for any part of a run. */
  Gate gate(Readings readings, OmittedLoad omitted) {
    return new Gate(
        expected(),
        tolerated(),
        entry -> covers(entry, readings),
        (stats, span) ->
            served(stats)
                .map(served -> read(served, stats, omitted.found()).onAppliedLoad(stats, readings))
                .map(reading -> byTime(reading, omitted, span)));
  }

  private boolean covers(LedgerEntry entry, Readings readings) {
    String type = entry.operation().operation().getClass().getName();
    return of.isEmpty() || of.get().equals(readings.kinds().getOrDefault(type, type));
  }

  private GateReading read(Tally.Served served, OperationStats stats, Disruptions found) {
    GateReading reading = read(served);
    ClassCounts counts = stats.counts();
    boolean lostOnlyAtEnd =
        counts.counted()
            == counts.of(OperationClass.SUCCEEDED) + counts.counted(OperationClass.OPEN_AT_END);
    return reading.verdict() == Verdict.VIOLATION && found.steadilySlow() && lostOnlyAtEnd
        ? reading.undecided(
            "the others were open at the end, and no success before the first fault shows how long"
                + " is normal; start the fault later")
        : reading;
  }

  private GateReading read(Tally.Served served) {
    return new GateReading(
        served.share() >= atLeast.value() ? Verdict.PASS : Verdict.VIOLATION,
        served.due(),
        served.share(),
        1 - served.share(),
        Measured.percent(served.succeeded(), served.due())
            + " of "
            + served.due()
            + " operations"
            + ofKind()
            + " succeeded",
        false);
  }

  /** The share of operations that may be lost. */
  private double tolerated() {
    return 1 - atLeast.value();
  }

  private String expected() {
    return "at least " + atLeast;
  }

  private String ofKind() {
    return of.map(kind -> " of kind " + kind).orElse("");
  }

  private static Optional<Tally.Served> served(OperationStats stats) {
    ClassCounts counts = stats.counts();
    return counts.counted() == 0
        ? Optional.empty()
        : Optional.of(new Tally.Served(counts.counted(), counts.of(OperationClass.SUCCEEDED)));
  }

  private static Optional<String> longestOutage(Traffic traffic, Ending ending) {
    return Availability.outagesAfter(ending.readings().period().from(), traffic.disruptions())
        .stream()
        .max(Comparator.comparingLong((Outage outage) -> outage.to() - outage.from()))
        .map(outage -> "longest outage " + Measured.span(outage.from(), outage.to()));
  }
}
