package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.FaultObservations;
import dev.faultline.history.OperationSummary;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.FaultTimeline;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import java.util.function.ToLongBiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Measures the impact period of each fault of a run. Times are virtual nanoseconds. */
public final class FaultImpactAnalysis {
  private static final long SECOND = 1_000_000_000;

  /** The faults that acted. The parts of the analysis refer to them by index. */
  private final List<FaultSpan> faults;

  private final FaultObservations symptoms;
  private final ServiceLevels levels;
  private final FaultTimeline timeline;

  private final long measured;
  private final long planned;
  private final List<OperationSummary.Span> outages;
  private final EarlierFaults earlier;
  private final DipAttribution dips;
  private final RecoveryTimes recoveries;
  private final long[] periodEnds;
  private final CausedCounts counts;
  private final List<AddedOutage> addedOutages;
  private final DetectionTimes detections;
  private final Optional<List<Optional<Long>>> writesLost;
  private final List<FaultImpact> impacts;

  /** Also has the faults that never acted, which are charged nothing. */
  private final List<FaultImpact> perFault;

  private final UnattributedLosses unattributed;
  private final Map<FaultSpan, Integer> indexes = new HashMap<>();
  private final Map<Integer, Boolean> shared = new HashMap<>();

  /**
   * Returns the analysis of a run, which is computed once; empty if no fault had an effect, or
   * reruns are omitted.
   */
  static Optional<FaultImpactAnalysis> of(Ending ending) {
    List<FaultSpan> faults = FaultTimeline.effective(ending.faults(), ending.duration());
    return faults.isEmpty() || ClientStatistics.of(ending).serviceLevels().omitsReruns()
        ? Optional.empty()
        : Optional.of(
            RunAnalyses.once(
                FaultImpactAnalysis.class, ending, () -> new FaultImpactAnalysis(faults, ending)));
  }

  private FaultImpactAnalysis(List<FaultSpan> injected, Ending ending) {
    faults = injected.stream().filter(FaultSpan::hasActed).toList();
    symptoms = ending.readings().symptoms();
    levels = ClientStatistics.of(ending).serviceLevels();
    timeline = new FaultTimeline(faults, levels.faults().until());

    measured = ending.duration();
    planned = Math.max(measured, ending.readings().period().until());
    outages = levels.outageSpans();
    earlier = new EarlierFaults(faults, timeline, levels, symptoms.executedTwice());
    dips = DipAttribution.of(faults, levels, earlier, ServiceLevels::dips);
    recoveries = new RecoveryTimes(faults, timeline, dips, planned);
    periodEnds = IntStream.range(0, faults.size()).mapToLong(this::impactPeriodEnd).toArray();
    counts = new CausedCounts(faults, periodEnds, levels, earlier, dips, recoveries);
    CausedOutages caused = new CausedOutages(faults.size(), levels, earlier, dips);
    addedOutages =
        IntStream.range(0, faults.size())
            .mapToObj(i -> caused.of(i, faults.get(i).from(), counts.end(i)))
            .toList();
    detections = new DetectionTimes(faults, dips, ending);
    writesLost = symptoms.writesLost().map(all -> CausedWriteLosses.of(faults, all, levels));
    impacts = measureAll();
    perFault =
        injected.stream()
            .map(fault -> indexOf(fault).map(impacts::get).orElseGet(() -> measureIdle(fault)))
            .toList();

    unattributed = new UnattributedLosses(levels, impacts, dips.unowned(), measured);
  }

  /** Returns the impact of each fault, in order; none without an analysis. */
  static List<FaultImpact> perFault(Optional<FaultImpactAnalysis> analysis) {
    return analysis.map(found -> found.perFault).orElse(List.of());
  }

  /** Returns the subjects and the extent of a fault's outages. */
  public static AddedOutage outage(FaultImpact impact, Ending ending) {
    FaultImpactAnalysis all = of(ending).orElseThrow();
    return all.indexOf(impact.fault()).map(all.addedOutages::get).orElse(AddedOutage.NONE);
  }

  /** Returns the dips from which {@link FaultImpact#recover} is the longest time to recover. */
  public static List<TimedDip> dips(FaultImpact impact, Ending ending) {
    FaultImpactAnalysis all = of(ending).orElseThrow();
    return all.timedDips(impact, all.recoveries::nextFault).stream()
        .filter(dip -> dip.from() < dip.to())
        .toList();
  }

  /** Returns the dip that decides {@link #untilServiceIsBack}, if the fault has any. */
  static Optional<TimedDip> slowestDip(FaultImpact impact, Ending ending) {
    FaultImpactAnalysis all = of(ending).orElseThrow();
    boolean isCutShort = impact.recover().kind() == TimeSinceFault.Kind.CUT_SHORT;
    return all
        .timedDips(impact, fault -> isCutShort ? all.measured : all.recoveries.nextFault(fault))
        .stream()
        .max(Comparator.comparingLong(TimedDip::timeToRecover));
  }

  private List<TimedDip> timedDips(FaultImpact impact, IntToLongFunction observedUntil) {
    return indexOf(impact.fault())
        .map(fault -> recoveries.timed(fault, observedUntil.applyAsLong(fault)))
        .orElse(List.of());
  }

  /** Returns the slow successes that a fault caused. */
  public static long slow(FaultImpact impact, Ending ending) {
    FaultImpactAnalysis all = of(ending).orElseThrow();
    return all.indexOf(impact.fault()).map(all.counts::slow).orElse(0L);
  }

  /**
   * Returns whether a fault's figures may include the effects of a fault that is close to it, or
   * lack its own, because no rerun separates them.
   */
  public static boolean isShared(FaultImpact impact, Ending ending) {
    FaultImpactAnalysis all = of(ending).orElseThrow();
    return all.indexOf(impact.fault())
        .filter(fault -> all.shared.computeIfAbsent(fault, all::isShared))
        .isPresent();
  }

  /** Returns whether a fault begins before service can have shown that it survived another. */
  public static boolean areClose(FaultSpan one, FaultSpan next) {
    return next.from() < one.spent() + Dip.BRIEF;
  }

  /** Names a fault for a gate, together with those from which no rerun separates it. */
  static String name(FaultImpact impact, Ending ending) {
    return impact.describe() + (isShared(impact, ending) ? " or one close to it" : "");
  }

  /** Returns whether a fault has a dip, or lost, slow or duplicate operations. */
  public static boolean affectedClients(FaultSpan fault, Ending ending) {
    return of(ending).flatMap(all -> all.indexOf(fault).filter(all::hasFigures)).isPresent();
  }

  private boolean isShared(int fault) {
    boolean hasFigures = hasFigures(fault);
    // A later fault that starts after this one has ended can get all of its dip.
    return (hasFigures && earlier.lacksRerun(fault))
        || earlier
            .unseparatedAfter(fault, periodEnds[fault])
            .anyMatch(next ->
                hasFigures
                    || (faults.get(next).from() >= faults.get(fault).spent() && hasFigures(next)));
  }

  private boolean hasFigures(int fault) {
    FaultImpact impact = impacts.get(fault);
    return !dips.dipsOf(fault).isEmpty()
        || impact.lost() > 0
        || impact.executedTwice().orElse(0L) > 0
        || counts.slow(fault) > 0;
  }

  /** Counts also the successes that became slow because the fault began while they were open. */
  long slowOrDelayed(FaultImpact impact) {
    return indexOf(impact.fault()).map(fault -> counts.slowOrDelayed(fault, fault)).orElse(0L);
  }

  /**
   * Returns the time to recover from a fault, even if later faults began before service was back.
   */
  static TimeSinceFault untilServiceIsBack(FaultImpact impact, Ending ending) {
    FaultImpactAnalysis all = of(ending).orElseThrow();
    return impact.recover().kind() == TimeSinceFault.Kind.CUT_SHORT
        ? all.recoveries.of(all.indexOf(impact.fault()).orElseThrow(), all.measured)
        : impact.recover();
  }

  /** Returns the faults that acted, grouped if they start together or share a dip. */
  List<List<FaultImpact>> incidents() {
    return Incidents.of(faults, dips).stream()
        .map(incident -> incident.stream().map(impacts::get).toList())
        .toList();
  }

  /** Returns the losses of some faults, of which those that start together count as one. */
  long lostTo(List<FaultImpact> some) {
    return sumByStart(some, counts::lost);
  }

  /** Like {@link #lostTo}, for the operations that are {@link #slowOrDelayed}. */
  long slowOrDelayedBy(List<FaultImpact> some) {
    return sumByStart(some, counts::slowOrDelayed);
  }

  /** Each fault's own count leaves out what is not significant for it alone. */
  private long sumByStart(List<FaultImpact> some, ToLongBiFunction<Integer, Integer> count) {
    return some.stream()
        .flatMap(impact -> indexOf(impact.fault()).stream())
        .collect(
            Collectors.groupingBy(
                fault -> faults.get(fault).from(), TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .mapToLong(together -> count.applyAsLong(together.getFirst(), together.getLast()))
        .sum();
  }

  /** Is empty for a fault that never acted. */
  private Optional<Integer> indexOf(FaultSpan fault) {
    return Optional.ofNullable(indexes.get(fault));
  }

  private List<FaultImpact> measureAll() {
    List<FaultImpact> all = new ArrayList<>();
    long lastEnd = 0;
    for (int i = 0; i < faults.size(); i++) {
      FaultSpan fault = faults.get(i);
      boolean overlaps =
          lastEnd > fault.from()
              || (i + 1 < faults.size() && faults.get(i + 1).from() < fault.spent());
      all.add(measure(i, overlaps));
      indexes.put(fault, i);
      lastEnd = Math.max(lastEnd, fault.spent());
    }
    return all;
  }

  private FaultImpact measure(int index, boolean overlaps) {
    FaultSpan fault = faults.get(index);
    long until = periodEnds[index];
    long served = counts.served(index);
    boolean isUnknown = !levels.measuresOutages() || (served == 0 && dips.dipsOf(index).isEmpty());
    TimeSinceFault recovery = isUnknown ? TimeSinceFault.UNTOLD : recoveries.of(index);
    // Duplicates can show long after the impact period.
    long next =
        recoveries.nextFault(index) == measured ? Long.MAX_VALUE : recoveries.nextFault(index);
    return new FaultImpact(
        fault,
        until,
        overlaps,
        served,
        counts.lost(index, index),
        addedOutages.get(index).spans(),
        detection(index, recovery),
        recovery,
        symptoms.executedTwice().map(all -> counts.executedTwice(index, next, all)),
        writesLost.flatMap(caused -> caused.get(index)));
  }

  /** A suspicion after a later fault has begun counts only if it comes without that fault too. */
  private TimeSinceFault detection(int index, TimeSinceFault recovery) {
    FaultSpan fault = faults.get(index);
    TimeSinceFault time = detections.of(fault, periodEnds[index], recovery);
    boolean isAfterNext =
        time.measured()
            .flatMap(nanos ->
                earlier
                    .nextWithRerun(index)
                    .filter(next ->
                        faults.get(next).from() > fault.from()
                            && faults.get(next).from() <= fault.from() + nanos))
            .isPresent();
    ServiceLevels run = isAfterNext ? earlier.withoutLater(index) : levels;
    return run == levels ? time : detections.in(run, fault, periodEnds[index], recovery);
  }

  private FaultImpact measureIdle(FaultSpan fault) {
    long until =
        Math.min(
            measured, levels.measuresOutages() ? fault.spent() : timeline.startAfterEndOf(fault));
    long served = levels.succeeded(fault.from(), until);
    TimeSinceFault recovery =
        levels.measuresOutages() && served > 0 ? TimeSinceFault.NO_DIP : TimeSinceFault.UNTOLD;
    return new FaultImpact(
        fault,
        until,
        false,
        served,
        0,
        List.of(),
        detections.of(fault, until, recovery),
        recovery,
        symptoms.executedTwice().map(any -> 0L),
        writesLost.map(any -> 0L));
  }

  private long impactPeriodEnd(int index) {
    long next = recoveries.nextFault(index);
    return Math.min(
        measured,
        levels.measuresOutages()
            ? withLateLosses(faults.get(index), periodEnd(index), next)
            : next);
  }

  /**
   * Returns the end of an impact period. The last of scattered losses only bounds the end of their
   * cause, so the period then extends to a whole second.
   */
  private long periodEnd(int fault) {
    long end = recoveries.end(fault);
    int earlier = BinarySearch.countWhile(outages, outage -> outage.to() < end);
    boolean endsOutage = earlier < outages.size() && outages.get(earlier).to() == end;
    return endsOutage
        ? end
        : Math.min(Math.ceilDiv(end, SECOND) * SECOND, timeline.changeAfter(end - 1));
  }

  /**
   * Extends an impact period to the whole second after the last loss before the fault has settled.
   * Those losses may be too few to form a dip.
   */
  private long withLateLosses(FaultSpan fault, long end, long next) {
    long limit = Math.min(fault.settled(), next);
    long until = end;
    while (until < limit && levels.lost(until, limit) > 0) {
      until = Math.min(next, (until / SECOND + 1) * SECOND);
    }
    return until;
  }

  /**
   * Returns the time to recover from each fault if slow successes count as a dip too.
   *
   * @param includesQueueing whether the wait for a busy client counts
   */
  Map<FaultSpan, TimeSinceFault> recoveryFromSlowdowns(boolean includesQueueing) {
    DipAttribution slowdowns =
        DipAttribution.of(
            faults, levels, earlier, (run, rerun) -> run.dipsAndSlowdowns(rerun, includesQueueing));
    RecoveryTimes all = new RecoveryTimes(faults, timeline, slowdowns, planned);
    Map<FaultSpan, TimeSinceFault> times = new LinkedHashMap<>();
    for (int i = 0; i < faults.size(); i++) {
      times.put(faults.get(i), all.of(i));
    }
    return times;
  }

  List<Dip> unowned() {
    return dips.unowned();
  }

  List<UnexplainedLoss> unexplained() {
    return unattributed.inDips();
  }

  long unattributedLosses() {
    return unattributed.count(lostTo(impacts));
  }
}
