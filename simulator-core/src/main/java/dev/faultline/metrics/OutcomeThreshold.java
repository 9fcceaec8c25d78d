package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationStats;
import dev.faultline.values.About;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Bounds how many of the operations that were due after the warm-up are in a class, or have a
 * business outcome. Undecided when none was due.
 */
@About("How many operations, or what share of them, may end in each way.")
public record OutcomeThreshold(List<Bound> bounds) implements Validation {
  /**
   * One limit.
   *
   * @param key one of {@link #keys}
   * @param threshold a number of operations, or a share of all that were due
   */
  public record Bound(String key, Threshold threshold) {
    public Bound {
      if (!keys().contains(key)) {
        throw new IllegalArgumentException("expected one of " + keys() + ", got '" + key + "'");
      }
      if (threshold.unit() != Threshold.Unit.SHARE) {
        threshold.require(Threshold.Unit.NUMBER);
      }
    }

    /** Whether it asks for so many successes, so that every other class counts against it. */
    private boolean demandsSuccess() {
      return !threshold.admits(0)
          && (key.equals(OperationClass.SUCCEEDED.key())
              || key.equals(BusinessOutcome.COMPLETED.key()));
    }

    private boolean sees(OperationClass type) {
      return demandsSuccess() || key.equals(type.key());
    }

    /** The share of operations that may miss it; a number of operations is exact in any loop. */
    private double tolerated() {
      if (threshold.unit() != Threshold.Unit.SHARE) {
        return 1;
      }
      return threshold.admits(0) ? threshold.limit() : 1 - threshold.limit();
    }

    private long count(ClassCounts counts) {
      for (OperationClass type : OperationClass.values()) {
        if (type.key().equals(key)) {
          return counts.of(type);
        }
      }
      return Arrays.stream(BusinessOutcome.values())
          .filter(outcome -> outcome.key().equals(key))
          .mapToLong(counts::of)
          .sum();
    }

    /** Whether an operation that was cut off without an answer might have ended in this way. */
    private boolean isAboutLoss() {
      return isBusinessLoss()
          || key.equals(OperationClass.FAILED.key())
          || key.equals(OperationClass.TIMED_OUT.key());
    }

    /** The share of all lost operations that count against it. */
    private double partOfLosses(ClassCounts counts) {
      long lost = counts.counted() - counts.of(OperationClass.SUCCEEDED);
      if (demandsSuccess()) {
        return 1;
      }
      return isAboutLoss() && lost > 0 ? (double) count(counts) / (double) lost : 0;
    }

    private boolean isBusinessLoss() {
      return key.equals(BusinessOutcome.COMPENSATED.key())
          || key.equals(BusinessOutcome.SET_ASIDE.key());
    }

    private boolean holds(ClassCounts counts, long more) {
      double divisor = threshold.unit() == Threshold.Unit.SHARE ? (double) counts.total() : 1;
      return threshold.admits((double) (count(counts) + more) / divisor);
    }
  }

  public OutcomeThreshold {
    bounds = List.copyOf(bounds);
    if (bounds.isEmpty()) {
      throw new IllegalArgumentException("expected at least one limit, got none");
    }
  }

  /** The names of the classes, then those of the business outcomes. */
  public static List<String> keys() {
    return Stream.concat(
            Arrays.stream(OperationClass.values()).map(OperationClass::key),
            Arrays.stream(BusinessOutcome.values()).map(BusinessOutcome::key))
        .distinct()
        .toList();
  }

  @Override
  public String name() {
    return bounds.size() == 1 ? "outcomes." + bounds.getFirst().key() : "outcomes";
  }

  @Override
  public boolean readsHistory() {
    return false;
  }

  @Override
  public Judgement judge(Ending ending) {
    OperationStats stats = Traffic.of(ending).measured();
    ClassCounts counts = stats.counts();
    if (counts.total() == 0) {
      return Measured.nothing("no operation was due" + Measured.afterWarmUp(ending));
    }
    List<Bound> missed = bounds.stream().filter(bound -> !bound.holds(counts, 0)).toList();
    List<Bound> shown = missed.isEmpty() ? bounds : missed;
    String measured =
        shown.stream()
            .map(bound ->
                bound.key()
                    + " "
                    + bound.count(counts)
                    + " ("
                    + Measured.percent(bound.count(counts), counts.total())
                    + ")")
            .collect(Collectors.joining(", ", "of " + counts.total() + " operations: ", ""));
    String expected =
        shown.stream().map(bound -> bound.threshold().toString()).collect(Collectors.joining(", "));
    GateReading reading =
        new GateReading(
            missed.isEmpty() ? Verdict.PASS : Verdict.VIOLATION, counts.total(), measured);
    for (Bound bound : bounds) {
      long unresolved = unresolved(bound, counts, ending);
      if (reading.verdict() == Verdict.PASS && !bound.holds(counts, unresolved)) {
        reading = reading.undecided(unresolved + " more got no answer, and may be " + bound.key());
      }
    }
    reading = withWarmUp(reading, Traffic.of(ending).classes());
    if (!sees(OperationClass.NEVER_STARTED)) {
      reading = reading.onStartedLoad(stats, ending.readings());
    }
    if (!sees(OperationClass.CLIENT_DIED)) {
      reading = reading.onLiveClients(stats);
    }
    double tolerated = bounds.stream().mapToDouble(Bound::tolerated).min().orElseThrow();
    OmittedLoad omitted = OmittedLoad.of(ending);
    reading = omitted.limit(reading, tolerated);
    for (Bound bound : bounds) {
      double part = bound.partOfLosses(counts);
      if (part > 0) {
        reading = omitted.limitLosses(reading, bound.tolerated() / part, omitted.measured());
      }
    }
    Judgement judgement = reading.judgement(name(), expected, ending);
    return sees(OperationClass.REFUSED) ? judgement : GateDoubts.ofLoad(judgement, ending);
  }

  /** The summary counts from the start, and an order that was set aside stays so. */
  private GateReading withWarmUp(GateReading reading, ClassCounts all) {
    return bounds.stream()
        .filter(bound -> reading.verdict() == Verdict.PASS)
        .filter(bound -> bound.threshold().unit() != Threshold.Unit.SHARE && !bound.holds(all, 0))
        .findFirst()
        .map(bound ->
            reading.undecided(
                bound.count(all)
                    + " were "
                    + bound.key()
                    + " with the warm-up; a share leaves it out"))
        .orElse(reading);
  }

  /** The operations without an answer that might break a bound, and that no other one covers. */
  private long unresolved(Bound bound, ClassCounts counts, Ending ending) {
    if (!bound.isAboutLoss()) {
      return 0;
    }
    long open = sees(OperationClass.OPEN_AT_END) ? 0 : counts.counted(OperationClass.OPEN_AT_END);
    if (!bound.isBusinessLoss()) {
      return open
          + (sees(OperationClass.CLIENT_DIED) ? 0 : counts.counted(OperationClass.CLIENT_DIED));
    }
    // An order goes on when its client has given up or died, and its outcome is in no entry.
    long timedOut = counts.of(OperationClass.TIMED_OUT) - counts.of(BusinessOutcome.COMPENSATED);
    // One that was due while its client was down was never sent, and its outcome is known.
    long unknown = Traffic.of(ending).outcomes().unknown();
    long died = Math.min(counts.of(OperationClass.CLIENT_DIED), Math.max(0, unknown - timedOut));
    long escalations = ending.readings().symptoms().escalations();
    long unbounded =
        (sees(OperationClass.TIMED_OUT) ? 0 : timedOut)
            + (sees(OperationClass.CLIENT_DIED) ? 0 : died);
    long reported =
        bound.key().equals(BusinessOutcome.SET_ASIDE.key())
            ? Math.min(escalations - counts.of(BusinessOutcome.SET_ASIDE), timedOut + died)
            : 0;
    return open + Math.max(unbounded, reported);
  }

  private boolean sees(OperationClass type) {
    return bounds.stream().anyMatch(bound -> bound.sees(type));
  }
}
