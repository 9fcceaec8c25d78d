package dev.faultline.metrics;

import static dev.faultline.servicelevel.Dip.BRIEF;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Disruptions;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.FaultTimeline;
import dev.faultline.servicelevel.ServiceLevels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Assigns the dips of a run to its faults, which are given by index. */
final class DipAttribution {

  /** Finds the dips of a run against a rerun, or else against the baseline, in time order. */
  interface Dips {
    List<Dip> of(ServiceLevels run, Optional<ServiceLevels> rerun);
  }

  private final List<FaultSpan> faults;
  private final ServiceLevels levels;
  private final EarlierFaults earlier;
  private final Dips dips;
  private final FaultTimeline timeline;
  private final NavigableMap<Long, List<Integer>> byStart = new TreeMap<>();
  private final NavigableMap<Long, List<Integer>> byEnd = new TreeMap<>();
  private final List<List<Dip>> dipsByFault = new ArrayList<>();
  private final List<Dip> unowned = new ArrayList<>();

  /** The ids of the faults that are left out, because they had no effect on clients. */
  private final Set<String> harmless;

  private final Map<ServiceLevels, ServiceLevels> withoutHarmless = new HashMap<>();

  /** The faults that are active at {@link #now}, the start of the dip that is being assigned. */
  private final NavigableSet<Integer> active = new TreeSet<>();

  private long now = -1;

  /**
   * Assigns the dips of a run. The search for dips uses the times of faults, so it is repeated
   * without those that prove harmless.
   */
  static DipAttribution of(
      List<FaultSpan> faults, ServiceLevels levels, EarlierFaults earlier, Dips dips) {
    List<Dip> interrupted = InterruptedDips.find(faults, levels, earlier);
    // The search begins with the first fault, so that one stays.
    Set<String> idle = idsExcept(faults, levels, true);
    DipAttribution all = new DipAttribution(faults, levels, earlier, dips, interrupted, idle);
    Set<String> harmless = all.findHarmless(levels);
    return harmless.isEmpty() || harmless.equals(idle)
        ? all
        : new DipAttribution(faults, levels, earlier, dips, interrupted, harmless);
  }

  private DipAttribution(
      List<FaultSpan> faults,
      ServiceLevels run,
      EarlierFaults earlier,
      Dips dips,
      List<Dip> interrupted,
      Set<String> harmless) {
    this.faults = faults;
    this.harmless = harmless;
    this.levels = run.ignoring(harmless);
    this.earlier = earlier;
    this.dips = dips;
    this.timeline = levels.faults();
    for (int i = 0; i < faults.size(); i++) {
      if (!harmless.contains(faults.get(i).id())) {
        byStart.computeIfAbsent(faults.get(i).from(), time -> new ArrayList<>()).add(i);
        byEnd.computeIfAbsent(faults.get(i).spent(), time -> new ArrayList<>()).add(i);
      }
      dipsByFault.add(new ArrayList<>());
    }
    long lastEnd = 0;
    List<Integer> lastOwners = List.of();
    List<Dip> all = new ArrayList<>(dips.of(levels, Optional.empty()));
    all.addAll(interrupted);
    for (Dip dip : Dip.merged(all)) {
      if (isInterruption(dip)) {
        continue;
      }
      advanceTo(start(dip));
      List<Integer> owners = assign(dip, candidates(dip, lastEnd, lastOwners));
      if (!owners.isEmpty()) {
        resume(dip);
        lastEnd = dip.to();
        lastOwners = owners;
      }
    }
  }

  /** Returns the ids of the faults without an effect on clients, unless all are like that. */
  private Set<String> findHarmless(ServiceLevels run) {
    List<FaultSpan> harmful =
        IntStream.range(0, faults.size())
            .filter(fault -> !dipsOf(fault).isEmpty() || earlier.addsBadOperations(fault))
            .mapToObj(faults::get)
            .toList();
    if (harmful.isEmpty()) {
      return Set.of();
    }
    // The search begins with the first fault, which a dip before the harmful ones therefore needs.
    boolean needsFirst =
        !unowned.isEmpty() && unowned.getFirst().from() < harmful.getFirst().from();
    return idsExcept(harmful, run, needsFirst);
  }

  /** Returns the ids of a run's other faults, whether or not they acted. */
  private static Set<String> idsExcept(
      List<FaultSpan> kept, ServiceLevels run, boolean keepsFirst) {
    Set<String> ids = new HashSet<>();
    run.faults().faults().stream().skip(keepsFirst ? 1 : 0).forEach(fault -> ids.add(fault.id()));
    kept.forEach(fault -> ids.remove(fault.id()));
    return ids;
  }

  /**
   * Returns whether a dip is due to the next fault, which lost operations that were already slow.
   */
  private boolean isInterruption(Dip dip) {
    Map.Entry<Long, List<Integer>> next = byStart.ceilingEntry(dip.to());
    return next != null
        && !dip.hasOutage()
        && levels.lostWhileOpenAt(dip.from(), next.getKey()) > 0
        && isAbsentBefore(next.getValue().getFirst(), dip);
  }

  /** A fault also hits the operations in progress, so its dip may begin just before it. */
  private long start(Dip dip) {
    long next = timeline.startAfter(dip.from());
    boolean precedesItsFault =
        next < Math.min(dip.to(), timeline.until())
            && next - dip.from() < dip.from() - timeline.startUpTo(dip.from())
            && !levels.objective().isMissedBy(next - dip.from());
    return precedesItsFault ? next : dip.from();
  }

  /**
   * Returns in groups the faults that are active in a dip or ended shortly before, and the older
   * ones that had a dip shortly before.
   */
  private NavigableMap<Integer, List<Integer>> candidates(
      Dip dip, long previousDip, List<Integer> previousOwners) {
    NavigableSet<Integer> all = new TreeSet<>(active);
    byStart.subMap(now, false, Math.max(now, dip.to()), false).values().forEach(all::addAll);
    byEnd.subMap(now - Disruptions.QUIET, false, now, true).values().forEach(all::addAll);
    long change = timeline.changeUpTo(now);
    for (int fault : byStart.getOrDefault(change, byEnd.getOrDefault(change, List.of()))) {
      if (now - Math.max(change, previousDip) < Disruptions.QUIET
          || now < faults.get(fault).settled()
          || (active.isEmpty() && dip.hasOutage())) {
        all.add(fault);
      }
    }
    if (!all.isEmpty() && isOfLaterFault(dip, all.last())) {
      all.clear();
    }
    if (!all.isEmpty() && now - previousDip < Disruptions.QUIET) {
      previousOwners.stream().filter(fault -> fault < all.last()).forEach(all::add);
    }
    return all.stream()
        .collect(Collectors.groupingBy(earlier::group, TreeMap::new, Collectors.toList()));
  }

  /**
   * Removes the candidates from the run, the newest first, until the dip is gone. Each gets the
   * part of it that its removal improves. Returns those that do.
   */
  private List<Integer> assign(Dip whole, NavigableMap<Integer, List<Integer>> candidates) {
    List<Integer> owners = new ArrayList<>();
    ServiceLevels with = levels;
    Dip dip = whole;
    for (Map.Entry<Integer, List<Integer>> each : candidates.descendingMap().entrySet()) {
      int first = each.getKey();
      long start = faults.get(first).from();
      Optional<ServiceLevels> without = before(first);
      Optional<Dip> added =
          without.isEmpty() ? Optional.of(dip) : dip.partIn(dips.of(with, without), start);
      if (added.isPresent()) {
        each.getValue().forEach(fault -> dipsOf(fault).add(added.get()));
        owners.addAll(each.getValue());
      }
      boolean isOwned = !owners.isEmpty();
      Optional<Dip> rest = partIn(without, dip);
      // A fault that began within the dip is its only cause if an exact rerun shows that.
      if (rest.isEmpty() && (start <= now || (isOwned && earlier.hasOwnRerun(first)))) {
        break;
      }
      if (rest.isEmpty() && earlier.hasOwnRerun(first) && !dip.hasOutage() && dip.lost() == 0) {
        // The steps by which two faults raise a backlog only look like growth.
        return List.of();
      }
      // A dip that a fault prolongs stays whole, unless it would have been over by then.
      boolean wasOver = earlier.isExact(first) && rest.filter(it -> it.to() < start).isPresent();
      dip = isOwned && (start <= now || wasOver) ? rest.orElseThrow() : dip;
      with = earlier.isExact(first) ? without.orElse(with) : with;
    }
    if (owners.isEmpty()) {
      unowned.add(whole);
    }
    return owners;
  }

  /**
   * Returns whether a dip needs a fault after the newest candidate, which has long ended. If dips
   * recur without that fault too, it may only have moved one.
   */
  private boolean isOfLaterFault(Dip dip, int newest) {
    return earlier
        .nextWithRerun(newest)
        .filter(next -> faults.get(next).from() <= now && isAbsentBefore(next, dip))
        .filter(next ->
            dips.of(before(next).orElseThrow(), Optional.empty()).stream()
                .allMatch(other -> other.from() < faults.get(next).from()))
        .isPresent();
  }

  /** Returns whether a rerun with exactly the faults before this one lacks a dip. */
  private boolean isAbsentBefore(int fault, Dip dip) {
    return earlier.hasOwnRerun(fault) && partIn(before(fault), dip).isEmpty();
  }

  private Optional<ServiceLevels> before(int fault) {
    return earlier
        .before(fault)
        .map(run -> withoutHarmless.computeIfAbsent(run, it -> it.ignoring(harmless)));
  }

  /** Returns the part of a dip that a rerun has too. */
  private Optional<Dip> partIn(Optional<ServiceLevels> rerun, Dip dip) {
    return rerun.flatMap(run -> dip.partIn(dips.of(run, Optional.empty()), 0));
  }

  /** Without a rerun that tells, an active fault keeps the dips that closely follow its own. */
  private void resume(Dip dip) {
    for (int fault : active) {
      List<Dip> own = dipsOf(fault);
      if (earlier.isBeyondLimit(earlier.group(fault))
          && !own.isEmpty()
          && own.getLast().to() < dip.from()
          && dip.from() - own.getLast().to() < BRIEF) {
        own.add(dip);
      }
    }
  }

  private void advanceTo(long time) {
    byStart.subMap(now, false, time, true).values().forEach(active::addAll);
    byEnd.subMap(now, false, time, true).values().forEach(ended -> ended.forEach(active::remove));
    now = time;
  }

  List<Dip> dipsOf(int fault) {
    return dipsByFault.get(fault);
  }

  /** Returns when the last dip of a fault ends, or else when the fault starts. */
  long endOf(int fault) {
    List<Dip> own = dipsOf(fault);
    return own.isEmpty() ? faults.get(fault).from() : own.getLast().to();
  }

  /** Returns the dips that follow no fault closely enough. */
  List<Dip> unowned() {
    return unowned;
  }

  /** Returns the run as it was searched for dips: without the times of harmless faults. */
  ServiceLevels levels() {
    return levels;
  }
}
