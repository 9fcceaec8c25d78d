package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.fault.EffectKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Disruptions;
import dev.faultline.history.Disruptions.Bucket;
import dev.faultline.history.Symptoms;
import dev.faultline.metrics.ServiceDipFinder.Dip;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Attributes the service dips of a run (outages and periods of excess losses) to its faults, and
 * measures the impact period of each fault. Times are virtual nanoseconds.
 */
final class FaultImpactAnalysis {
  /** A service dip that begins this soon after a fault's start or end is attributed to it. */
  private static final long NEAR = 1_000_000_000;

  /** The number of tests in the multiple-comparison correction, as users test many seeds. */
  private static final int MANY_SEEDS = 10;

  private final List<FaultSpan> faults;
  private final NavigableMap<Long, List<FaultSpan>> byStart;
  private final NavigableSet<Long> changes = new TreeSet<>();
  private final NavigableMap<Long, List<Symptoms.Suspicion>> suspicions;
  private final NavigableMap<Long, Bucket> buckets = new TreeMap<>();
  private final Map<Long, Long> servedAfter;
  private final Symptoms symptoms;
  private final long measured;
  private final long planned;
  private final long threshold;
  private final boolean measuresOutages;
  private final NavigableMap<Long, Availability.Outage> outages = new TreeMap<>();
  private final PreFaultLossBaseline baseline;
  private final List<FaultImpact> perFault;

  /** The dips by start time; they do not overlap. */
  private final NavigableMap<Long, Dip> dips = new TreeMap<>();

  /** The dips that are attributed to some fault because they directly follow it; never iterated. */
  private final Set<Dip> attributed = new HashSet<>();

  /** Returns the analysis of a run, which is computed once; empty if no fault had an effect. */
  static Optional<FaultImpactAnalysis> of(Ending ending) {
    List<FaultSpan> faults =
        ending.faults().stream()
            .filter(fault -> fault.skipped().isEmpty() && fault.from() < ending.duration())
            .toList();
    if (faults.isEmpty()) {
      return Optional.empty();
    }
    Supplier<FaultImpactAnalysis> analyze = () -> new FaultImpactAnalysis(faults, ending);
    List<Object> inputs = List.of(faults, ending.history(), ending.duration());
    return ending
        .readings()
        .figures()
        .map(run -> run.analysis(FaultImpactAnalysis.class, inputs, analyze))
        .or(() -> Optional.of(analyze.get()));
  }

  private FaultImpactAnalysis(List<FaultSpan> faults, Ending ending) {
    this.faults = faults;
    byStart = new TreeMap<>(faults.stream().collect(Collectors.groupingBy(FaultSpan::from)));
    faults.forEach(fault -> changes.addAll(List.of(fault.from(), fault.spent())));
    symptoms = ending.readings().symptoms();
    suspicions = suspicionsByTime(ending);
    measured = ending.duration();
    planned = Math.max(measured, ending.readings().period().until());
    Disruptions disruptions = Traffic.of(ending).disruptions();
    disruptions.buckets().forEach(bucket -> buckets.put(bucket.from(), bucket));
    servedAfter = disruptions.servedAfter();
    threshold = disruptions.outageThreshold();
    measuresOutages = disruptions.measuresOutages();
    Availability.outagesAfter(ending.readings().period().from(), disruptions)
        .forEach(outage -> outages.put(outage.from(), outage));
    baseline =
        PreFaultLossBaseline.of(disruptions, ending.readings().period().from(), byStart.firstKey());
    if (measuresOutages) {
      ServiceDipFinder.of(disruptions, baseline.background(), byStart.navigableKeySet(), measured)
          .forEach(dip -> dips.put(dip.from(), dip));
      faults.forEach(fault -> attributed.addAll(dipsAfter(fault)));
    }
    perFault = List.copyOf(measureAll());
  }

  static NavigableMap<Long, List<Symptoms.Suspicion>> suspicionsByTime(Ending ending) {
    return new TreeMap<>(
        ending.readings().symptoms().suspicions().orElse(List.of()).stream()
            .collect(Collectors.groupingBy(Symptoms.Suspicion::time)));
  }

  /** Returns the impact of each fault, in order; none without an analysis. */
  static List<FaultImpact> perFault(Optional<FaultImpactAnalysis> analysis) {
    return analysis.map(found -> found.perFault).orElse(List.of());
  }

  private List<FaultImpact> measureAll() {
    List<FaultImpact> impacts = new ArrayList<>();
    long lastEnd = 0;
    long covered = 0;
    long coveredByEarlier = 0;
    for (int i = 0; i < faults.size(); i++) {
      FaultSpan fault = faults.get(i);
      if (i > 0 && faults.get(i - 1).from() < fault.from()) {
        coveredByEarlier = covered;
      }
      boolean overlaps =
          lastEnd > fault.from()
              || (i + 1 < faults.size() && faults.get(i + 1).from() < fault.spent());
      FaultImpact impact = measure(fault, overlaps, coveredByEarlier);
      impacts.add(impact);
      lastEnd = Math.max(lastEnd, fault.spent());
      covered = Math.max(covered, impact.until());
    }
    return impacts;
  }

  List<UnexplainedLoss> unexplained() {
    FaultFreeLossRate background = baseline.background();
    Set<Dip> explained = new HashSet<>();
    faults.forEach(fault -> explained.addAll(dipsOf(fault)));
    return dips.values().stream()
        .filter(dip -> !explained.contains(dip) && ownLosses(dip) >= UnexplainedLoss.MIN_LOST)
        .filter(dip ->
            background.lost() == 0 || background.isExceededBy(bucketsOf(dip), buckets.size()))
        .map(dip -> new UnexplainedLoss(dip.from(), Math.min(dip.to(), measured), ownLosses(dip)))
        .toList();
  }

  /**
   * Returns how many operations were lost after the first fault and outside all impact periods. It
   * is 0 unless they exceed the loss rate before the faults, or a peak in that rate may hide them.
   * This finds losses that are too thinly spread to form a dip.
   */
  long lossesOutsidePeriods() {
    NavigableMap<Long, Bucket> outside = new TreeMap<>(buckets.tailMap(byStart.firstKey(), true));
    perFault.forEach(impact -> outside.subMap(impact.fault().from(), impact.until()).clear());
    List<Bucket> all = List.copyOf(outside.values());
    return hidesDips() || baseline.isExceededBy(all, MANY_SEEDS)
        ? FaultFreeLossRate.of(all).lost()
        : 0;
  }

  /** Returns how many losses no fault is charged with, although one may have caused them. */
  long unattributedLosses() {
    long inDips = unexplained().stream().mapToLong(UnexplainedLoss::lost).sum();
    long outside = lossesOutsidePeriods();
    // The dips lie outside the impact periods too.
    return Math.max(inDips, outside < UnexplainedLoss.MIN_LOST ? 0 : outside);
  }

  boolean hidesDips() {
    return baseline.isPeak();
  }

  /** A service dip that counts for a later fault, but may be due to this still active one. */
  record SharedDip(FaultSpan fault, long from, long to) {}

  Stream<SharedDip> sharedDips() {
    return faults.stream().flatMap(this::sharedDips);
  }

  /**
   * Finds the dips that are attributed to later faults but that this fault may have caused: those
   * that do not begin near the start or end of any fault, and those that end when this fault ends.
   */
  private Stream<SharedDip> sharedDips(FaultSpan fault) {
    Set<Dip> own = new HashSet<>(dipsOf(fault));
    return dipsOfLaterFaults(fault).stream()
        .filter(dip -> attributed.contains(dip) && !own.contains(dip))
        .filter(dip ->
            (!isNearFault(dip) && !isStray(dip, fault.from()))
                || (!own.isEmpty() && Math.abs(dip.to() - fault.spent()) < NEAR))
        .map(dip -> new SharedDip(fault, dip.from(), Math.min(dip.to(), measured)));
  }

  /** Returns a dip's lost operations, except those still open when the next fault began. */
  private static long ownLosses(Dip dip) {
    return dip.lost() - dip.interrupted();
  }

  private List<Bucket> bucketsOf(Dip dip) {
    return List.copyOf(around(buckets, dip.from(), dip.to()));
  }

  /** Measures one fault; operations scheduled before {@code covered} count for earlier faults. */
  private FaultImpact measure(FaultSpan fault, boolean overlaps, long covered) {
    long from = fault.from();
    long next = startAfter(Math.max(from, fault.spent() - 1));
    List<Dip> own = dipsOf(fault);
    long back = own.isEmpty() ? from : Math.min(next, own.getLast().to());
    long until = measuresOutages ? Math.min(next, periodEnd(Math.max(fault.spent(), back))) : next;
    long served = -servedAfter.getOrDefault(until, 0L);
    long lost = 0;
    for (Bucket bucket : buckets.subMap(Math.min(covered, from), until).values()) {
      served += bucket.from() < from ? 0 : bucket.succeeded();
      lost += bucket.from() < from ? bucket.interrupted() : bucket.lost();
    }
    boolean isUnknown =
        own.isEmpty() && (served == 0 || (hidesDips() && lost > ServiceDipFinder.STRAY));
    TimeTo recovery = isUnknown || !measuresOutages ? TimeTo.UNTOLD : recovery(fault, own, next);
    return new FaultImpact(
        fault,
        until,
        overlaps,
        served,
        lost,
        outagesIn(own, from, until),
        detection(fault, until, recovery),
        recovery,
        symptoms.executedTwice().map(counts -> count(counts, from, next)),
        symptoms.writesLost().map(counts -> count(counts, from, next)));
  }

  /** Returns a fault's service dips, including those that overlapping faults do not explain. */
  private List<Dip> dipsOf(FaultSpan fault) {
    if (dips.isEmpty()) {
      return List.of();
    }
    List<Dip> own = dipsAfter(fault);
    boolean mayRelapse = !own.isEmpty();
    for (Dip dip : dipsOfLaterFaults(fault)) {
      if ((!attributed.contains(dip) || (mayRelapse && !isNearFault(dip)))
          && !isStray(dip, fault.from())) {
        own.add(dip);
      }
    }
    return own;
  }

  /** Returns the dips that begin during a fault and after a later fault has started. */
  private Collection<Dip> dipsOfLaterFaults(FaultSpan fault) {
    long later = startAfter(fault.from());
    return dips.subMap(later, Math.max(later, fault.spent())).values();
  }

  /** Returns the values from the last key at or before {@code from} up to {@code to}. */
  private static <T> Collection<T> around(NavigableMap<Long, T> byBeginning, long from, long to) {
    long first = Objects.requireNonNullElse(byBeginning.floorKey(from), from);
    return byBeginning.subMap(first, Math.max(first, to)).values();
  }

  /** Returns whether a dip begins just after any fault's start or end, or just before a start. */
  private boolean isNearFault(Dip dip) {
    long next = startAfter(dip.from());
    return dip.from() - changeUpTo(dip.from()) < NEAR
        || (next < measured && next - dip.from() < threshold);
  }

  /** Returns the service dips in progress when a fault starts, or that begin before the next. */
  private List<Dip> dipsAfter(FaultSpan fault) {
    long later = startAfter(fault.from());
    // A fault also hits the operations in progress, so its dip may begin just before it.
    long limit =
        later == measured
            ? later
            : Math.min(later, Math.max(later - threshold + 1, fault.from() + threshold));
    List<Dip> own = new ArrayList<>();
    long lastEnd = fault.spent();
    for (Dip dip : around(dips, fault.from(), limit)) {
      if (dip.to() > fault.from()
          && (dip.hasOutage()
              || (dip.from() - Disruptions.QUIET < Math.max(lastEnd, changeUpTo(dip.from()))
                  && !isStray(dip, own.isEmpty() ? fault.from() : own.getLast().to())))) {
        own.add(dip);
        lastEnd = Math.max(lastEnd, dip.to());
      }
    }
    return own;
  }

  /** Returns whether a dip is only a rare error, which the pre-fault sample may have missed. */
  private boolean isStray(Dip dip, long previous) {
    long since = Math.max(previous, changeUpTo(dip.from()));
    if (dip.lost() > ServiceDipFinder.STRAY || since >= dip.from()) {
      return false;
    }
    Collection<Bucket> all = buckets.subMap(since, true, dip.from(), true).values();
    return all.stream().mapToLong(Bucket::lost).sum()
            <= ServiceDipFinder.MARGIN * all.stream().mapToLong(Bucket::succeeded).sum()
        && !all.isEmpty();
  }

  /**
   * Returns the time to recover from a fault: the longest time from a cause to the end of its
   * service dip. The cause is the fault's start or, for a dip that begins after the fault, the
   * latest start or end of any fault. A dip without losses amid normal service, such as a failback,
   * is timed from its own start.
   */
  private TimeTo recovery(FaultSpan fault, List<Dip> own, long next) {
    if (own.isEmpty()) {
      return TimeTo.NO_DIP;
    }
    long longest = 0;
    long lastEnd = 0;
    for (Dip dip : own) {
      long since = fault.from();
      // The rollback of a rollout only begins when the fault ends.
      if (dip.from() >= fault.spent() && fault.effectKind() != EffectKind.ROLLOUT) {
        long change = changeUpTo(dip.from());
        boolean standsAlone = dip.lost() == 0 && dip.from() - Math.max(change, lastEnd) >= NEAR;
        since = standsAlone ? dip.from() : change;
      }
      longest = Math.max(longest, Math.min(dip.to(), next) - since);
      lastEnd = dip.to();
    }
    if (own.getLast().to() < next) {
      return TimeTo.took(longest);
    }
    return new TimeTo(next == planned ? TimeTo.Kind.NEVER : TimeTo.Kind.CUT_SHORT, longest);
  }

  /** Returns when the next fault begins, or else when the measurement ends. */
  private long startAfter(long time) {
    return Objects.requireNonNullElse(byStart.higherKey(time), measured);
  }

  private long changeUpTo(long time) {
    return Objects.requireNonNullElse(changes.floor(time), 0L);
  }

  /**
   * Rounds the end of an impact period up to the end of its time bucket. It is not rounded if it is
   * the end of an outage and nothing is lost in the rest of the bucket.
   */
  private long periodEnd(long time) {
    var before = buckets.lowerEntry(time);
    return before == null || (servedAfter.containsKey(time) && before.getValue().lastLost() < time)
        ? time
        : Math.max(time, before.getValue().to());
  }

  private long count(Symptoms.Counts counts, long from, long next) {
    return counts.between(from, next == measured ? Long.MAX_VALUE : next);
  }

  private List<Availability.Outage> outagesIn(List<Dip> own, long from, long to) {
    return around(outages, from, to).stream()
        .filter(outage -> outage.to() > from)
        .filter(outage ->
            own.stream().anyMatch(dip -> dip.from() <= outage.from() && outage.to() <= dip.to()))
        .map(outage ->
            new Availability.Outage(Math.max(from, outage.from()), Math.min(to, outage.to())))
        .toList();
  }

  private TimeTo detection(FaultSpan fault, long until, TimeTo recovery) {
    // A rollout is no failure, and a suspicion of its service may be due to any other fault.
    if (symptoms.suspicions().isEmpty() || fault.effectKind() == EffectKind.ROLLOUT) {
      return TimeTo.UNTOLD;
    }
    Map<NodeId, Long> firstBySuspect = new LinkedHashMap<>();
    suspicions.subMap(fault.from(), true, until, true).values().stream()
        .flatMap(List::stream)
        .filter(suspicion -> concerns(suspicion, fault))
        .filter(suspicion -> !recovery.equals(TimeTo.NO_DIP) || !isOfLaterFault(suspicion, fault))
        .forEach(suspicion -> firstBySuspect.putIfAbsent(suspicion.suspect(), suspicion.time()));
    return firstBySuspect.values().stream()
        .reduce(stopsNodes(fault) ? Math::max : Math::min)
        .map(time -> TimeTo.took(time - fault.from()))
        .orElse(
            fault.isOrder()
                ? TimeTo.UNTOLD
                : new TimeTo(TimeTo.Kind.UNNOTICED, until - fault.from()));
  }

  /**
   * For a fault that stops or pauses nodes, the time to detect lasts until the last node is
   * suspected, instead of the first.
   */
  private static boolean stopsNodes(FaultSpan fault) {
    return fault.effectKind().haltsNodes();
  }

  /** Returns whether a later fault explains why the node was suspected of having failed. */
  private boolean isOfLaterFault(Symptoms.Suspicion suspicion, FaultSpan fault) {
    return byStart.subMap(fault.from(), false, suspicion.time(), true).reversed().values().stream()
        .flatMap(List::stream)
        .anyMatch(later -> later.spent() >= suspicion.time() && concerns(suspicion, later));
  }

  private static boolean concerns(Symptoms.Suspicion suspicion, FaultSpan fault) {
    return fault.affected().explains(suspicion.node(), suspicion.suspect());
  }
}
