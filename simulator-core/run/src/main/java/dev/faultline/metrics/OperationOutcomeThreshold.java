package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationStats;
import dev.faultline.values.About;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A gate on the number or share of operations after the warm-up that end in a given way, such as
 * timed out or compensated. An operation that never started may have ended in any way.
 */
@About("Limits on the number or share of operations with each outcome.")
public record OperationOutcomeThreshold(List<Bound> bounds) implements Gate, StatedLimit {
  /**
   * A limit on the operations that end in one way.
   *
   * @param key the way in which they end, such as {@code timedOut}; one of {@link #keys}
   * @param threshold a number of operations, or a share of all that were scheduled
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

    /** Returns whether this limit demands a minimum number or share of successes. */
    private boolean demandsSuccess() {
      return !threshold.admits(0)
          && (key.equals(OperationClass.SUCCEEDED.key())
              || key.equals(BusinessOutcome.COMPLETED.key()));
    }

    private boolean sees(OperationClass type) {
      return demandsSuccess() || key.equals(type.key());
    }

    /**
     * Returns the share of operations that may count against this limit. It is 1 for a limit on a
     * number of operations, because such a number is exact even in a closed loop.
     */
    private double tolerated() {
      return threshold.unit() == Threshold.Unit.SHARE ? threshold.toleratedShare() : 1;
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

    /** Returns whether this limits a failure in which an unanswered operation may yet end. */
    private boolean isAboutLoss() {
      return isBusinessLoss()
          || key.equals(OperationClass.FAILED.key())
          || key.equals(OperationClass.TIMED_OUT.key());
    }

    /** Returns the share of all lost operations that count against this limit. */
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

    private boolean isMissedWith(long furtherLosses, ClassCounts counts) {
      return demandsSuccess()
          ? !holds(counts, -furtherLosses)
          : (isAboutLoss() || sees(OperationClass.OPEN_AT_END)) && !holds(counts, furtherLosses);
    }
  }

  public OperationOutcomeThreshold {
    bounds = List.copyOf(bounds);
    if (bounds.isEmpty()) {
      throw new IllegalArgumentException("expected at least one limit, got none");
    }
  }

  /** Returns the keys of each {@link OperationClass} and then each {@link BusinessOutcome}. */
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
  public Optional<String> assumption(Ending ending) {
    return sees(OperationClass.NEVER_STARTED)
        ? Optional.empty()
        : ThresholdResultBuilder.unstarted(ending, "against the limit");
  }

  @Override
  public boolean countsUnstarted() {
    return bounds.stream().anyMatch(bound -> bound.demandsSuccess() || bound.threshold().admits(0));
  }

  @Override
  public Judgement judge(Ending ending) {
    OperationStats stats = ClientStatistics.of(ending).measured();
    ClassCounts counts = stats.counts();
    if (counts.total() == 0) {
      return ThresholdResultBuilder.undecided(
          "no operation was scheduled" + ThresholdResultBuilder.afterWarmUp(ending));
    }
    List<Bound> missed =
        bounds.stream().filter(bound -> !bound.holds(counts, inStartUp(bound, ending))).toList();
    List<Bound> shown = missed.isEmpty() ? bounds : missed;
    String measured =
        shown.stream()
            .map(bound -> describe(bound, counts, inStartUp(bound, ending)))
            .collect(Collectors.joining(", ", "of " + counts.total() + " operations: ", ""));
    SloGateMeasurement reading =
        new SloGateMeasurement(
            missed.isEmpty() ? Verdict.PASS : Verdict.VIOLATION, counts.total(), measured);
    long unstarted =
        sees(OperationClass.NEVER_STARTED) ? 0 : counts.of(OperationClass.NEVER_STARTED);
    if (unstarted > 0) {
      reading = reading.withUnstarted(stats, ending.readings());
    }
    for (Bound bound : bounds) {
      long unresolved = unresolved(bound, counts, ending);
      long more = inStartUp(bound, ending) + unresolved;
      if (reading.verdict() == Verdict.PASS && !bound.holds(counts, more)) {
        reading =
            reading.undecided(
                unresolved + " more got no answer, and may count as '" + bound.key() + "'");
      } else if (reading.verdict() == Verdict.PASS && !bound.holds(counts, more + unstarted)) {
        reading =
            reading.undecided(
                "the operations that never started might have counted as '" + bound.key() + "'");
      }
    }
    return ThresholdResultBuilder.undecidedIf(
        reading.judgement(name(), describe(shown), ending), () -> missingEvidence(counts, ending));
  }

  @Override
  public Optional<String> describeFigure(Ending ending) {
    return judge(ending).why();
  }

  @Override
  public String describeLimit() {
    return describe(bounds);
  }

  private static String describe(List<Bound> bounds) {
    return bounds.stream()
        .map(bound -> bound.threshold().toString())
        .collect(Collectors.joining(", "));
  }

  private static String describe(Bound bound, ClassCounts counts, long inStartUp) {
    long count = bound.count(counts);
    return bound.key()
        + " "
        + count
        + " ("
        + ThresholdResultBuilder.share(count, counts.total())
        + ")"
        + (inStartUp == 0 ? "" : " and " + inStartUp + " in the start-up");
  }

  /** Leaving the start-up out must not make a run miss a minimum number of operations. */
  private static long inStartUp(Bound bound, Ending ending) {
    boolean isMinimum =
        bound.threshold().unit() != Threshold.Unit.SHARE && !bound.threshold().admits(0);
    ClientStatistics traffic = ClientStatistics.of(ending);
    return isMinimum && ending.readings().period().from() == 0
        ? bound.count(traffic.classes()) - bound.count(traffic.measured().counts())
        : 0;
  }

  @Override
  public Optional<String> warning(Ending ending) {
    long operations = ClientStatistics.of(ending).measured().counts().total();
    return bounds.stream()
        .map(bound -> RequiredSampleSize.tolerating(bound.tolerated()))
        .flatMap(sample -> sample.shortfall(operations, "operations", ending).stream())
        .findFirst();
  }

  private Optional<String> missingEvidence(ClassCounts counts, Ending ending) {
    CoordinatedOmission omitted = CoordinatedOmission.of(ending);
    return bounds.stream()
        .filter(bound -> bound.tolerated() < 1)
        .flatMap(bound ->
            omitted
                .ofWaitsAndErrors(
                    bound.tolerated(),
                    omitted.measured(),
                    Optional.empty(),
                    bound.partOfLosses(counts))
                .stream())
        .findFirst()
        .or(() ->
            sees(OperationClass.REFUSED)
                ? Optional.empty()
                : MissingEvidence.faultAmidRefusals(ending))
        .or(() ->
            MissingEvidence.servedOnlyInRecovery(
                ending,
                omitted.measured(),
                Optional.empty(),
                lost -> bounds.stream().anyMatch(bound -> bound.isMissedWith(lost, counts))));
  }

  /** Counts the unanswered operations that might break this limit, unless another covers them. */
  private long unresolved(Bound bound, ClassCounts counts, Ending ending) {
    if (!bound.isAboutLoss()) {
      return 0;
    }
    long open = sees(OperationClass.OPEN_AT_END) ? 0 : counts.counted(OperationClass.OPEN_AT_END);
    if (!bound.isBusinessLoss()) {
      return open
          + (sees(OperationClass.CLIENT_DIED) ? 0 : counts.counted(OperationClass.CLIENT_DIED));
    }
    // An order continues after its client timed out or died, and no entry has its outcome.
    long timedOut = counts.of(OperationClass.TIMED_OUT) - counts.of(BusinessOutcome.COMPENSATED);
    // An order scheduled while its client was down was never sent, so its outcome is known.
    long unknown = ClientStatistics.of(ending).outcomes().unknown();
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
