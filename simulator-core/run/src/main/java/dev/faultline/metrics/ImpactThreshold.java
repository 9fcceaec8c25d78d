package dev.faultline.metrics;

import static dev.faultline.metrics.PassVerdictDowngrader.downgradeIf;
import static dev.faultline.metrics.PassVerdictDowngrader.ifUnattributedLosses;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.fault.EffectKind;
import dev.faultline.figures.LazyMeasurements;
import dev.faultline.figures.LazyMeasurements.WriteMetrics;
import dev.faultline.figures.Metric;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.About;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** A gate on one metric of {@link FaultImpact}; it is undecided if the metric is unavailable. */
public sealed interface ImpactThreshold extends Validation {
  Threshold threshold();

  @Override
  default boolean readsHistory() {
    return false;
  }

  /** A gate on the time until a node notices a fault; it must hold for each fault. */
  @About("A limit on the time until a node detects a fault; applies to each fault.")
  record TimeToDetect(Threshold threshold) implements ImpactThreshold {
    public TimeToDetect {
      threshold.require(Threshold.Unit.DURATION);
    }

    @Override
    public String name() {
      return "timeToDetect";
    }

    @Override
    public Judgement judge(Ending ending) {
      List<FaultImpact> impacts = FaultImpact.of(ending);
      FaultTimeCaveatFinder caveats = new FaultTimeCaveatFinder(threshold, ending);
      Function<FaultImpact, TimeTo> figure =
          impact -> caveats.isSlowAfterLimit(impact) ? impact.detect() : needed(impact, ending);
      return downgradeIf(times(this, ending, impacts, figure, "detection"), caveats::ofDetection);
    }

    /** Returns the time to detect; none if service recovered in time or was never affected. */
    private TimeTo needed(FaultImpact impact, Ending ending) {
      boolean isBackInTime =
          impact.recover().equals(TimeTo.UNTOLD)
              ? impact.until() < ending.duration() && !misses(threshold, impact.detect())
              : impact.recover().measured().isPresent() && !misses(threshold, impact.recover());
      return impact.detect().stayedOut() && isBackInTime ? TimeTo.UNTOLD : impact.neededToDetect();
    }
  }

  /** A gate on the time from the start of each fault until service is back. */
  @About("A limit on the time from a fault's start until service recovers; applies to each fault.")
  record TimeToRecover(Threshold threshold) implements ImpactThreshold {

    public TimeToRecover {
      threshold.require(Threshold.Unit.DURATION);
    }

    @Override
    public String name() {
      return "timeToRecover";
    }

    @Override
    public Judgement judge(Ending ending) {
      if (!measuresDips(ending)) {
        return ThresholdResultBuilder.undecided(ThresholdResultBuilder.NO_RECOVERY_TIME);
      }
      Optional<FaultImpactAnalysis> analysis = FaultImpactAnalysis.of(ending);
      List<FaultImpact> impacts = FaultImpactAnalysis.perFault(analysis);
      ServiceLevels levels = Traffic.of(ending).serviceLevels();
      // Such a fault violates nothing, and its caveat leaves the gate undecided.
      Function<FaultImpact, TimeTo> figure =
          impact ->
              threshold.admits(0)
                      && FaultTimeCaveatFinder.isUnobserved(
                          impact, (long) threshold.limit(), levels)
                  ? TimeTo.NO_DIP
                  : impact.recover();
      Judgement measured = times(this, ending, impacts, figure, "recovery");
      Judgement judgement = ifUnattributedLosses(measured, analysis, ending);
      if (judgement.verdict() != Verdict.PASS || !threshold.admits(0)) {
        return judgement;
      }
      return new FaultTimeCaveatFinder(threshold, ending)
          .ofRecovery(impact -> true)
          .map(ThresholdResultBuilder::undecided)
          .orElse(judgement);
    }
  }

  /** A gate on the number of operations that did not succeed because of the worst fault. */
  @About("A limit on the number of operations lost to the worst fault.")
  record RequestsLost(Threshold threshold) implements ImpactThreshold, WorstCaseThreshold {
    public RequestsLost {
      threshold.require(Threshold.Unit.NUMBER);
    }

    @Override
    public String name() {
      return "requestsLost";
    }

    @Override
    public boolean readsHistory() {
      return false;
    }

    @Override
    public Optional<String> assumption(Ending ending) {
      return FaultImpactAnalysis.assumption(ending);
    }

    @Override
    public Judgement judge(Ending ending) {
      CoordinatedOmission omitted = CoordinatedOmission.of(ending);
      Optional<FaultImpactAnalysis> analysis = FaultImpactAnalysis.of(ending);
      List<FaultImpact> impacts = FaultImpactAnalysis.perFault(analysis);
      Judgement judgement = downgradeIf(worst(impacts, ending), () -> carriedOver(impacts, 0));
      long unattributed = analysis.map(FaultImpactAnalysis::unattributedLosses).orElse(0L);
      boolean holdsAnyway = carriedOver(impacts, unattributed).isEmpty();
      return downgradeIf(
          holdsAnyway
              ? PassVerdictDowngrader.ifOnlyRefusals(judgement, ending)
              : ifUnattributedLosses(judgement, analysis, ending),
          () ->
              Optional.of(CoordinatedOmission.WHY)
                  .filter(why -> omitted.exceeds(0, omitted.measured())));
    }

    /**
     * Returns a reason for an undecided verdict if consecutive faults together lost more operations
     * than the limit allows, and service was not back between them.
     *
     * @param more further losses, which may be due to any of the faults
     */
    private Optional<String> carriedOver(List<FaultImpact> impacts, long more) {
      long lost = 0;
      for (FaultImpact impact : impacts) {
        lost += impact.lost();
        if (!threshold.admits((double) (lost + more))) {
          return Optional.of(
              "service did not recover between faults, which lost "
                  + lost
                  + " together up to "
                  + impact.inWords());
        }
        lost = impact.recover().kind() == TimeTo.Kind.CUT_SHORT ? lost : 0;
      }
      return Optional.empty();
    }

    private Judgement worst(List<FaultImpact> impacts, Ending ending) {
      return impacts.stream()
          .filter(impact -> impact.share().isPresent())
          .max(Comparator.comparingLong(FaultImpact::lost))
          .map(worst -> count(this, ending, worst.lost(), "requests lost to " + worst.inWords()))
          .orElse(ThresholdResultBuilder.undecided("no fault affected an operation"));
    }
  }

  /** A gate on the number of requests in the run that took effect more than once. */
  @About("A limit on the number of requests in the run that took effect more than once.")
  record ExecutedTwice(Threshold threshold) implements ImpactThreshold {
    public ExecutedTwice {
      threshold.require(Threshold.Unit.NUMBER);
    }

    @Override
    public String name() {
      return "executedTwice";
    }

    @Override
    public Judgement judge(Ending ending) {
      return limit(
          this,
          ending,
          writes(ending).flatMap(WriteMetrics::duplicated),
          SymptomCollector.EXECUTED_TWICE,
          () -> stillWaiting(ending));
    }

    /**
     * Returns a reason for an undecided verdict if a paused or partitioned server may still execute
     * duplicate requests after the run has ended.
     */
    private static Optional<String> stillWaiting(Ending ending) {
      return FaultImpact.of(ending).stream()
          .filter(impact -> ending.end() <= ending.duration() && !impact.fault().takesNodesDown())
          .filter(impact -> impact.fault().spent() >= ending.duration())
          .findFirst()
          .map(impact ->
              impact.inWords()
                  + " may still delay further requests, and the run has no recovery phase");
    }
  }

  /** A gate on the number of writes in the run that were acknowledged and then lost. */
  @About("A limit on the number of acknowledged writes that were lost in the run.")
  record WritesLost(Threshold threshold) implements ImpactThreshold {
    public WritesLost {
      threshold.require(Threshold.Unit.NUMBER);
    }

    @Override
    public String name() {
      return "writesLost";
    }

    @Override
    public Judgement judge(Ending ending) {
      return limit(
          this,
          ending,
          writes(ending).map(WriteMetrics::lost),
          SymptomCollector.WRITES_LOST,
          () -> uncounted(ending));
    }

    /**
     * Returns a reason for an undecided verdict if some lost writes may not have been counted. A
     * lost write shows only after a failover, and only in a log that survived.
     */
    private static Optional<String> uncounted(Ending ending) {
      long unsettled = ending.readings().symptoms().writesUnsettled();
      if (unsettled > 0) {
        return Optional.of(
            unsettled
                + " more writes had not reached their servers when the run ended; the protocol's own checks would wait for them");
      }
      for (FaultImpact impact : FaultImpact.of(ending)) {
        if (impact.fault().effectKind() == EffectKind.WIPE) {
          return Optional.of(impact.inWords() + " may have erased the only copy of other writes");
        }
        boolean hasRecovery = ending.end() > ending.duration();
        boolean isBack = !impact.recover().stayedOut() && !impact.recover().equals(TimeTo.UNTOLD);
        if (!hasRecovery && impact.until() == ending.duration() && !isBack) {
          return Optional.of("the run ended before service was back after " + impact.inWords());
        }
      }
      return Optional.empty();
    }
  }

  /**
   * Checks the worst time to detect or to recover among all faults against the limit. The verdict
   * is undecided if the detection or recovery did not happen, but was awaited for less than the
   * limit.
   */
  private static Judgement times(
      ImpactThreshold check,
      Ending ending,
      List<FaultImpact> all,
      Function<FaultImpact, TimeTo> figure,
      String what) {
    List<FaultImpact> impacts =
        all.stream().filter(impact -> !figure.apply(impact).equals(TimeTo.UNTOLD)).toList();
    if (impacts.isEmpty()) {
      return ThresholdResultBuilder.undecided(
          "the time to " + what + " could not be measured for any fault");
    }
    Threshold limit = check.threshold();
    Comparator<TimeTo> severity =
        Comparator.comparing((TimeTo time) -> misses(limit, time))
            .thenComparing(TimeTo::stayedOut)
            .thenComparingLong(TimeTo::nanos);
    FaultImpact worst = Collections.max(impacts, Comparator.comparing(figure, severity));
    TimeTo time = figure.apply(worst);
    String words =
        worst.inWords()
            + ": "
            + (time.stayedOut() ? "no " + what + " within " : what + " after ")
            + ThresholdResultBuilder.time(time.nanos());
    if (time.stayedOut()
        && limit.admits((double) time.nanos()) != limit.admits(Double.POSITIVE_INFINITY)) {
      return ThresholdResultBuilder.undecided(
          words + "; it was not observed for long enough to decide");
    }
    return ThresholdResultBuilder.judgement(
        check.name(),
        !misses(limit, time),
        impacts.size(),
        time.equals(TimeTo.NO_DIP) ? worst.inWords() + ": no dip" : words,
        limit.toString(),
        ending);
  }

  private static boolean measuresDips(Ending ending) {
    return Traffic.of(ending).serviceLevels().measuresOutages();
  }

  private static boolean misses(Threshold limit, TimeTo time) {
    return !limit.admits((double) time.nanos());
  }

  private static Optional<WriteMetrics> writes(Ending ending) {
    return ending.readings().figures().flatMap(LazyMeasurements::writes);
  }

  /**
   * Checks the metric that a run has for a gate on writes.
   *
   * @param doubt why the {@code standard} metric may be too low. It counts only what facts have
   *     shown, whereas a system's own collector says itself whether its value is a lower bound
   */
  private static Judgement limit(
      ImpactThreshold check,
      Ending ending,
      Optional<Metric> ofRun,
      Metric standard,
      Supplier<Optional<String>> doubt) {
    if (ofRun.isEmpty()) {
      return ThresholdResultBuilder.undecided(SymptomCollector.notReported(standard));
    }
    Metric metric = ofRun.get();
    return MetricThreshold.judge(
        check.name(),
        metric.name(),
        List.of(MetricLimit.of(check.threshold())),
        ending,
        metric.equals(standard) ? doubt : Optional::empty);
  }

  private static Judgement count(ImpactThreshold check, Ending ending, long count, String what) {
    Threshold limit = check.threshold();
    return ThresholdResultBuilder.judgement(
        check.name(),
        limit.admits((double) count),
        1,
        what + ": " + count,
        limit.toString(),
        ending);
  }
}
