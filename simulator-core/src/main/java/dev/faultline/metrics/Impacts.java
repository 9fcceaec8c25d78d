package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Disruptions;
import dev.faultline.history.Disruptions.Bucket;
import dev.faultline.history.Symptoms;
import dev.faultline.metrics.Dips.Dip;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which part of a run belongs to each fault, and measures it. Times are virtual nanoseconds.
 */
final class Impacts {
  /** A dip that begins so soon after a start or an end is due to that. */
  private static final long PROMPT = 1_000_000_000;

  /** A test that every run makes is made for many seeds, and should seldom fail by chance. */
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
  private final NavigableMap<Long, Availability.Outage> outages = new TreeMap<>();
  private final LossBaseline baseline;

  /** By their beginnings; they do not overlap. */
  private final NavigableMap<Long, Dip> dips = new TreeMap<>();

  /** The dips that follow some fault closely; never iterated. */
  private final Set<Dip> claimed = new HashSet<>();

  /** Empty for a run in which no fault did anything. */
  static Optional<Impacts> of(Ending ending) {
    List<FaultSpan> faults =
        ending.faults().stream()
            .filter(fault -> fault.skipped().isEmpty() && fault.from() < ending.duration())
            .toList();
    return faults.isEmpty() ? Optional.empty() : Optional.of(new Impacts(faults, ending));
  }

  private Impacts(List<FaultSpan> faults, Ending ending) {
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
    Availability.outagesAfter(ending.readings().period().from(), disruptions)
        .forEach(outage -> outages.put(outage.from(), outage));
    baseline = LossBaseline.of(disruptions, ending.readings().period().from(), byStart.firstKey());
    Dips.of(disruptions, baseline.background(), byStart.navigableKeySet(), measured)
        .forEach(dip -> dips.put(dip.from(), dip));
    faults.forEach(fault -> claimed.addAll(dipsAfter(fault)));
  }

  static NavigableMap<Long, List<Symptoms.Suspicion>> suspicionsByTime(Ending ending) {
    return new TreeMap<>(
        ending.readings().symptoms().suspicions().orElse(List.of()).stream()
            .collect(Collectors.groupingBy(Symptoms.Suspicion::time)));
  }

  List<FaultImpact> all() {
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
    Background background = baseline.background();
    Set<Dip> explained = new HashSet<>();
    faults.forEach(fault -> explained.addAll(dipsOf(fault)));
    return dips.values().stream()
        .filter(dip -> !explained.contains(dip) && ownLosses(dip) >= UnexplainedLoss.LEAST)
        .filter(dip ->
            background.lost() == 0 || background.isExceededBy(bucketsOf(dip), buckets.size()))
        .map(dip -> new UnexplainedLoss(dip.from(), Math.min(dip.to(), measured), ownLosses(dip)))
        .toList();
  }

  /**
   * What was lost after the faults began and in no stretch, if that is more than the background, or
   * cannot be told from it; else 0. Each of those buckets may lose too little to be a dip.
   */
  long lossesOutsideStretches() {
    NavigableMap<Long, Bucket> outside = new TreeMap<>(buckets.tailMap(byStart.firstKey(), true));
    all().forEach(impact -> outside.subMap(impact.fault().from(), impact.until()).clear());
    List<Bucket> all = List.copyOf(outside.values());
    return hidesDips() || baseline.isExceededBy(all, MANY_SEEDS) ? Background.of(all).lost() : 0;
  }

  boolean hidesDips() {
    return baseline.isOfPeak();
  }

  /** A dip that is charged to a later fault, although one that still lasted may have caused it. */
  record SharedDip(FaultSpan fault, long from, long to) {}

  Stream<SharedDip> sharedDips() {
    return faults.stream().flatMap(this::sharedDips);
  }

  /** Those that no start or end of a fault explains, and relapses that end with this one. */
  private Stream<SharedDip> sharedDips(FaultSpan fault) {
    Set<Dip> own = new HashSet<>(dipsOf(fault));
    return dipsOfLaterFaults(fault).stream()
        .filter(dip -> claimed.contains(dip) && !own.contains(dip))
        .filter(dip ->
            (!isPrompt(dip) && !isStray(dip, fault.from()))
                || (!own.isEmpty() && Math.abs(dip.to() - fault.spent()) < PROMPT))
        .map(dip -> new SharedDip(fault, dip.from(), Math.min(dip.to(), measured)));
  }

  /** Without the operations that the next fault interrupted. */
  private static long ownLosses(Dip dip) {
    return dip.lost() - dip.interrupted();
  }

  private List<Bucket> bucketsOf(Dip dip) {
    return List.copyOf(around(buckets, dip.from(), dip.to()));
  }

  /** What was due before {@code covered} is counted for earlier faults. */
  private FaultImpact measure(FaultSpan fault, boolean overlaps, long covered) {
    long from = fault.from();
    long next = startAfter(Math.max(from, fault.spent() - 1));
    List<Dip> own = dipsOf(fault);
    long back = own.isEmpty() ? from : Math.min(next, own.getLast().to());
    long until = Math.min(next, stretchEnd(Math.max(fault.spent(), back)));
    long served = -servedAfter.getOrDefault(until, 0L);
    long lost = 0;
    for (Bucket bucket : buckets.subMap(Math.min(covered, from), until).values()) {
      served += bucket.from() < from ? 0 : bucket.succeeded();
      lost += bucket.from() < from ? bucket.interrupted() : bucket.lost();
    }
    boolean isUnknown = own.isEmpty() && (served == 0 || (hidesDips() && lost > Dips.STRAY));
    TimeTo recovery = isUnknown ? TimeTo.UNTOLD : recovery(fault, own, next);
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

  /** While it lasts, a fault also keeps the dips that later faults do not explain. */
  private List<Dip> dipsOf(FaultSpan fault) {
    List<Dip> own = dipsAfter(fault);
    boolean mayRelapse = !own.isEmpty();
    for (Dip dip : dipsOfLaterFaults(fault)) {
      if ((!claimed.contains(dip) || (mayRelapse && !isPrompt(dip)))
          && !isStray(dip, fault.from())) {
        own.add(dip);
      }
    }
    return own;
  }

  /** Those that begin while a fault lasts, and after another has started. */
  private Collection<Dip> dipsOfLaterFaults(FaultSpan fault) {
    long later = startAfter(fault.from());
    return dips.subMap(later, Math.max(later, fault.spent())).values();
  }

  /** What begins before the end of some time, from the last that begins by its start on. */
  private static <T> Collection<T> around(NavigableMap<Long, T> byBeginning, long from, long to) {
    long first = Objects.requireNonNullElse(byBeginning.floorKey(from), from);
    return byBeginning.subMap(first, Math.max(first, to)).values();
  }

  /** Whether it begins just after a start or an end, or with what was open at a start. */
  private boolean isPrompt(Dip dip) {
    long next = startAfter(dip.from());
    return dip.from() - changeUpTo(dip.from()) < PROMPT
        || (next < measured && next - dip.from() < threshold);
  }

  /** The dips that are going on at the fault's start, or begin before that of any later fault. */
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

  /** A rare error may be absent before the first fault by chance, and is still no dip. */
  private boolean isStray(Dip dip, long previous) {
    long since = Math.max(previous, changeUpTo(dip.from()));
    if (dip.lost() > Dips.STRAY || since >= dip.from()) {
      return false;
    }
    Collection<Bucket> all = buckets.subMap(since, true, dip.from(), true).values();
    return all.stream().mapToLong(Bucket::lost).sum()
            <= Dips.MARGIN * all.stream().mapToLong(Bucket::succeeded).sum()
        && !all.isEmpty();
  }

  /**
   * The end of a fault is a second disturbance, so a dip that begins after it is timed from there.
   * One that loses nothing and interrupts normal service, such as a failback, counts by its length.
   */
  private TimeTo recovery(FaultSpan fault, List<Dip> own, long next) {
    if (own.isEmpty()) {
      return TimeTo.NO_DIP;
    }
    long longest = 0;
    long lastEnd = 0;
    for (Dip dip : own) {
      long since = fault.from();
      if (dip.from() >= fault.spent()) {
        long change = changeUpTo(dip.from());
        boolean standsAlone = dip.lost() == 0 && dip.from() - Math.max(change, lastEnd) >= PROMPT;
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

  /** When the next fault begins, or else measuring ends. */
  private long startAfter(long time) {
    return Objects.requireNonNullElse(byStart.higherKey(time), measured);
  }

  private long changeUpTo(long time) {
    return Objects.requireNonNullElse(changes.floor(time), 0L);
  }

  /**
   * A bucket in which a stretch ends counts whole, unless an outage ends it and nothing is lost
   * later.
   */
  private long stretchEnd(long time) {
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
    if (symptoms.suspicions().isEmpty()) {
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

  /** Such a fault has to be noticed of each node; another may be noticed anywhere. */
  private static boolean stopsNodes(FaultSpan fault) {
    return fault.takesNodesDown() || fault.kind().equals("pause");
  }

  /** A harmless fault that lasts long is not detected by what another one brings about. */
  private boolean isOfLaterFault(Symptoms.Suspicion suspicion, FaultSpan fault) {
    return byStart.subMap(fault.from(), false, suspicion.time(), true).reversed().values().stream()
        .flatMap(List::stream)
        .anyMatch(later -> later.spent() >= suspicion.time() && concerns(suspicion, later));
  }

  private static boolean concerns(Symptoms.Suspicion suspicion, FaultSpan fault) {
    return fault.affected().explains(suspicion.node(), suspicion.suspect());
  }
}
