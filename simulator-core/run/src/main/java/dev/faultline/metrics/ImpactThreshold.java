package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.fault.FaultKind;
import dev.faultline.figures.LazyMeasurements;
import dev.faultline.figures.LazyMeasurements.WriteMetrics;
import dev.faultline.figures.Metric;
import dev.faultline.figures.UnseenLoss;
import dev.faultline.history.OperationSummary.Span;
import dev.faultline.servicelevel.DegradedPeriod;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.About;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A gate on one metric of {@link FaultImpact}; it is undecided if the metric is unavailable. */
public sealed interface ImpactThreshold extends Gate, StatedLimit.OfThreshold {
  @Override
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
      FaultTimeCaveatFinder caveats = new FaultTimeCaveatFinder(threshold, ending);
      List<Wait> waits = new ArrayList<>();
      Set<Long> startsWithDip =
          FaultImpact.of(ending).stream()
              .filter(impact -> !impact.recover().equals(TimeSinceFault.NO_DIP))
              .map(impact -> impact.fault().from())
              .collect(Collectors.toSet());
      for (FaultImpact impact : FaultImpact.of(ending)) {
        TimeSinceFault time =
            caveats.isSlowAfterLimit(impact) ? impact.detect() : needed(impact, ending);
        // The harmless one of two faults that start together says nothing about the pair.
        if (!time.equals(TimeSinceFault.NO_DIP) || !startsWithDip.contains(impact.fault().from())) {
          waits.add(Wait.of(impact, time, ending));
        }
      }
      if (threshold.admits(0)) {
        waits.addAll(caveats.nodesNotSuspectedInTime());
      }
      // A pass assumes that service recovered in time from the faults that went unnoticed.
      return ThresholdResultBuilder.undecidedIf(
          Wait.judge(this, waits.stream(), "detection", ending),
          () ->
              threshold.admits(0) ? caveats.missingEvidence(this::isUnnoticed) : Optional.empty());
    }

    @Override
    public Optional<String> warning(Ending ending) {
      return threshold.admits(0)
          ? new FaultTimeCaveatFinder(threshold, ending).tooFewOperations(this::isUnnoticed)
          : Optional.empty();
    }

    private boolean isUnnoticed(FaultImpact impact) {
      return impact.detect().stayedOut() && (double) impact.detect().nanos() > threshold.limit();
    }

    /** Returns the time to detect; none if service recovered in time or was never affected. */
    private TimeSinceFault needed(FaultImpact impact, Ending ending) {
      boolean isBackInTime =
          impact.recover().equals(TimeSinceFault.UNTOLD)
              ? impact.until() < ending.duration()
                  && threshold.admits((double) impact.detect().nanos())
              : impact.recover().measured().isPresent()
                  && threshold.admits((double) impact.recover().nanos());
      return impact.detect().stayedOut() && isBackInTime
          ? TimeSinceFault.UNTOLD
          : impact.neededToDetect();
    }
  }

  /**
   * A gate on the time from the start of each fault until service is back. An upper limit also
   * applies to what no fault caused, such as an outage after a spike of load.
   */
  @About("A limit on the time from a fault's start until service recovers; applies to each fault.")
  record TimeToRecover(Threshold threshold) implements ImpactThreshold, LossSensitiveGate {

    public TimeToRecover {
      threshold.require(Threshold.Unit.DURATION);
    }

    @Override
    public String name() {
      return "timeToRecover";
    }

    @Override
    public Optional<String> describeFigure(Ending ending) {
      Stream<TimeSinceFault> ofFaults =
          FaultImpact.of(ending).stream()
              .map(impact -> FaultImpactAnalysis.untilServiceIsBack(impact, ending));
      List<TimeSinceFault> times =
          Stream.concat(ofFaults, Wait.withoutFault(ending).stream().map(Wait::time))
              .filter(time ->
                  !time.equals(TimeSinceFault.NO_DIP) && !time.equals(TimeSinceFault.UNTOLD))
              .toList();
      if (times.isEmpty()) {
        return Optional.of("no interruption to recover from");
      }
      long longest = times.stream().mapToLong(TimeSinceFault::nanos).max().orElseThrow();
      // A lower limit has its worst case elsewhere.
      return Optional.of("recovered within " + ThresholdResultBuilder.time(longest))
          .filter(any -> threshold.admits(0));
    }

    @Override
    public Judgement judge(Ending ending) {
      if (!measuresDips(ending)) {
        return ThresholdResultBuilder.undecided(ThresholdResultBuilder.NO_RECOVERY_TIME);
      }
      ServiceLevels levels = ClientStatistics.of(ending).serviceLevels();
      List<Wait> waits = new ArrayList<>();
      Optional<String> unobserved = Optional.empty();
      for (FaultImpact impact : FaultImpact.of(ending)) {
        Optional<String> why =
            threshold.admits(0)
                ? FaultTimeCaveatFinder.unobserved(impact, (long) threshold.limit(), levels)
                : Optional.empty();
        if (why.isEmpty()) {
          waits.add(Wait.forRecovery(impact, ending));
        } else if (unobserved.isEmpty()) {
          unobserved = Optional.of(impact.describe() + ": " + why.get());
        }
      }
      if (threshold.admits(0)) {
        waits.addAll(Wait.withoutFault(ending));
      }
      Judgement judgement = Wait.judge(this, waits.stream(), "recovery", ending);
      if (judgement.verdict() != Verdict.VIOLATION && unobserved.isPresent()) {
        return ThresholdResultBuilder.undecided(unobserved.get());
      }
      return ThresholdResultBuilder.undecidedIf(
          judgement, () -> threshold.admits(0) ? missingEvidence(ending) : Optional.empty());
    }

    @Override
    public boolean missesLimitWith(UnseenLoss loss, Ending ending) {
      return threshold.admits(0) && !threshold.admits((double) loss.outageNanos());
    }

    private Optional<String> missingEvidence(Ending ending) {
      return new FaultTimeCaveatFinder(threshold, ending)
          .missingEvidence(impact -> true)
          .or(() -> MissingEvidence.faultAmidRefusals(ending));
    }

    @Override
    public Optional<String> warning(Ending ending) {
      return threshold.admits(0)
          ? new FaultTimeCaveatFinder(threshold, ending)
              .tooFewOperations(impact -> true)
              .or(() -> untimedLosses(ending))
              .or(() -> stillActive(ending))
          : Optional.empty();
    }

    /** At a low rate, a long overload can have too few operations to be significant as a dip. */
    private Optional<String> untimedLosses(Ending ending) {
      ServiceLevels levels = ClientStatistics.of(ending).serviceLevels();
      return DegradedPeriod.of(levels)
          .filter(period -> !threshold.admits((double) (period.to() - period.from())))
          .filter(period -> period.hasLossesBesideDips(levels))
          .map(period ->
              "losses were spread over "
                  + NumberFormats.duration(period.to() - period.from())
                  + ", and too few operations show whether they are one dip; raise workload.rate");
    }

    /**
     * A lease, a buffer or a slowly growing queue can hide a fault for longer than the run lasts.
     */
    private static Optional<String> stillActive(Ending ending) {
      ServiceLevels levels = ClientStatistics.of(ending).serviceLevels();
      return FaultImpact.of(ending).stream()
          .filter(
              impact -> impact.fault().spent() >= ending.duration() && !impact.fault().isOrder())
          .filter(impact ->
              impact.recover().equals(TimeSinceFault.NO_DIP) || levels.endsWithRisingWaits())
          .findFirst()
          .map(impact ->
              impact.describe()
                  + " was still active when the run ended "
                  + ThresholdResultBuilder.time(ending.duration() - impact.fault().from())
                  + " later; a longer run would show a late effect, such as "
                  + (levels.endsWithRisingWaits()
                      ? "a queue that keeps growing"
                      : "a lease that expires"));
    }
  }

  /** A gate on the number of operations that were lost to the worst {@link Incident}. */
  @About(
      "A limit on the number of operations lost to the worst fault, or to faults without a recovery between them.")
  record RequestsLost(Threshold threshold) implements ImpactThreshold, LossSensitiveGate {
    public RequestsLost {
      threshold.require(Threshold.Unit.NUMBER);
    }

    @Override
    public String name() {
      return "requestsLost";
    }

    @Override
    public Optional<String> describeFigure(Ending ending) {
      return judge(ending).why();
    }

    @Override
    public boolean readsHistory() {
      return false;
    }

    @Override
    public Judgement judge(Ending ending) {
      List<Incident> incidents = Incident.of(ending);
      if (incidents.isEmpty()) {
        return ThresholdResultBuilder.undecided("no fault affected an operation");
      }
      Incident worst = Collections.max(incidents, Comparator.comparingLong(Incident::lost));
      return ThresholdResultBuilder.undecidedIf(
          count(this, ending, worst.lost(), "requests lost to " + worst.name()),
          () -> threshold.admits(0) ? missingEvidence(incidents, worst, ending) : Optional.empty());
    }

    @Override
    public boolean missesLimitWith(UnseenLoss loss, Ending ending) {
      return threshold.admits(0)
          && Incident.all(ending)
              .anyMatch(each -> !threshold.admits((double) (each.lost() + each.discarded(loss))));
    }

    private Optional<String> missingEvidence(
        List<Incident> incidents, Incident worst, Ending ending) {
      LongPredicate isMissedWith = lost -> !threshold.admits((double) (worst.lost() + lost));
      Span run = new Span(0, ending.duration());
      return incidents.stream()
          .flatMap(incident -> unsent(incident).stream())
          .findFirst()
          .or(() -> stillLosing(ending))
          .or(() ->
              MissingEvidence.servedOnlyInRecovery(ending, run, Optional.empty(), isMissedWith))
          .or(() -> MissingEvidence.unattributedLosses(ending, isMissedWith))
          .or(() -> MissingEvidence.faultAmidRefusals(ending));
    }

    private Optional<String> unsent(Incident incident) {
      long unsent = CoordinatedOmission.of(incident.ending()).unsent(incident.span());
      return threshold.admits((double) (incident.lost() + unsent)) || !incident.affectedClients()
          ? Optional.empty()
          : Optional.of(
              "about "
                  + NumberFormats.count(unsent, "operation")
                  + " were not sent after "
                  + incident.name()
                  + ", because "
                  + CoordinatedOmission.ADVICE);
    }

    private static Optional<String> stillLosing(Ending ending) {
      return FaultImpact.of(ending).stream()
          .filter(
              impact -> impact.lost() > 0 && impact.recover().kind() == TimeSinceFault.Kind.NEVER)
          .findFirst()
          .filter(impact -> !MissingEvidence.endsInUsualDip(ending))
          .map(impact ->
              "the run ended before service was back after "
                  + impact.describe()
                  + "; end the fault with 'for', or raise duration");
    }
  }

  /** A gate on the number of requests in the run that took effect more than once. */
  @About("A limit on the number of requests in the run that took effect more than once.")
  record ExecutedTwice(Threshold threshold) implements ImpactThreshold {
    public static final String NAME = "executedTwice";

    public ExecutedTwice {
      threshold.require(Threshold.Unit.NUMBER);
    }

    @Override
    public String name() {
      return NAME;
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
              impact.describe()
                  + " may still delay further requests, and the run has no recovery phase");
    }
  }

  /** A gate on the number of writes in the run that were acknowledged and then lost. */
  @About("A limit on the number of acknowledged writes that were lost in the run.")
  record WritesLost(Threshold threshold) implements ImpactThreshold {
    public static final String NAME = "writesLost";

    public WritesLost {
      threshold.require(Threshold.Unit.NUMBER);
    }

    @Override
    public String name() {
      return NAME;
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
        if (impact.fault().kind() == FaultKind.WIPE) {
          return Optional.of(impact.describe() + " may have erased the only copy of other writes");
        }
        boolean hasRecovery = ending.end() > ending.duration();
        boolean isBack =
            !impact.recover().stayedOut() && !impact.recover().equals(TimeSinceFault.UNTOLD);
        if (!hasRecovery && impact.until() == ending.duration() && !isBack) {
          return Optional.of("the run ended before service was back after " + impact.describe());
        }
      }
      return Optional.empty();
    }
  }

  private static boolean measuresDips(Ending ending) {
    return ClientStatistics.of(ending).serviceLevels().measuresOutages();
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
