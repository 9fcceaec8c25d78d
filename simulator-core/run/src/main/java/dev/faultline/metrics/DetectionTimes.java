package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Disruptions;
import dev.faultline.history.FaultObservations;
import dev.faultline.servicelevel.Dip;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Assigns the suspicions of a run to its faults, and times their detection. */
final class DetectionTimes {
  private final boolean isReported;
  private final NavigableMap<Long, List<FaultSpan>> byStart;
  private final NavigableMap<Long, List<FaultObservations.Suspicion>> suspicions;

  /** For each node, until when faults halt it or cause an outage, by the start of each period. */
  private final Map<NodeId, NavigableMap<Long, Long>> causes = new HashMap<>();

  DetectionTimes(List<FaultSpan> faults, DipAttribution dips, Ending ending) {
    isReported = ending.readings().symptoms().suspicions().isPresent();
    byStart = new TreeMap<>(faults.stream().collect(Collectors.groupingBy(FaultSpan::from)));
    suspicions = suspicionsByTime(ending);
    for (int i = 0; i < faults.size(); i++) {
      FaultSpan fault = faults.get(i);
      for (NodeId node : fault.affected().nodes()) {
        NavigableMap<Long, Long> ends = causes.computeIfAbsent(node, first -> new TreeMap<>());
        if (stopsNodes(fault)) {
          ends.merge(fault.from(), fault.spent(), Math::max);
        } else {
          dips.dipsOf(i).stream()
              .filter(Dip::hasOutage)
              .forEach(dip -> ends.merge(dip.from(), dip.to(), Math::max));
        }
      }
    }
    for (NavigableMap<Long, Long> ends : causes.values()) {
      long latest = 0;
      for (Map.Entry<Long, Long> period : ends.entrySet()) {
        latest = Math.max(latest, period.getValue());
        period.setValue(latest);
      }
    }
  }

  static NavigableMap<Long, List<FaultObservations.Suspicion>> suspicionsByTime(Ending ending) {
    return new TreeMap<>(
        ending.readings().symptoms().suspicions().orElse(List.of()).stream()
            .collect(Collectors.groupingBy(FaultObservations.Suspicion::time)));
  }

  TimeSinceFault of(FaultSpan fault, long until, TimeSinceFault recovery) {
    return of(
        fault,
        until,
        recovery,
        suspicions.subMap(fault.from(), true, until, true).values().stream().flatMap(List::stream));
  }

  /** Times the detection in a rerun that lacks later faults. */
  TimeSinceFault in(ServiceLevels rerun, FaultSpan fault, long until, TimeSinceFault recovery) {
    return of(
        fault,
        until,
        recovery,
        rerun.suspicions().stream()
            .filter(each -> fault.from() <= each.time() && each.time() <= until));
  }

  private TimeSinceFault of(
      FaultSpan fault,
      long until,
      TimeSinceFault recovery,
      Stream<FaultObservations.Suspicion> inPeriod) {
    // A rollout is no failure, and a suspicion of its service may be due to any other fault.
    if (!isReported || fault.kind() == FaultKind.ROLLOUT) {
      return TimeSinceFault.UNTOLD;
    }
    Map<NodeId, Long> firstBySuspect = new LinkedHashMap<>();
    inPeriod
        .filter(suspicion -> concerns(suspicion, fault))
        .filter(suspicion ->
            !recovery.equals(TimeSinceFault.NO_DIP) || !isOfOtherFault(suspicion, fault))
        .forEach(suspicion -> firstBySuspect.putIfAbsent(suspicion.suspect(), suspicion.time()));
    return firstBySuspect.values().stream()
        .reduce(stopsNodes(fault) ? Math::max : Math::min)
        .map(time -> TimeSinceFault.took(time - fault.from()))
        .orElse(
            fault.isOrder()
                ? TimeSinceFault.UNTOLD
                : new TimeSinceFault(TimeSinceFault.Kind.UNNOTICED, until - fault.from()));
  }

  /**
   * For a fault that stops or pauses nodes, the time to detect lasts until the last node is
   * suspected, instead of the first.
   */
  private static boolean stopsNodes(FaultSpan fault) {
    return fault.kind().haltsNodes();
  }

  /**
   * Returns whether a later fault explains a suspicion, or any that halts the node or is in its
   * outage.
   */
  private boolean isOfOtherFault(FaultObservations.Suspicion suspicion, FaultSpan fault) {
    Map.Entry<Long, Long> cause =
        causes
            .getOrDefault(suspicion.suspect(), Collections.emptyNavigableMap())
            .floorEntry(suspicion.time());
    if (!stopsNodes(fault) && cause != null && cause.getValue() >= suspicion.time()) {
      return true;
    }
    // After a running node has long gone unsuspected, an election is due to the newer fault.
    long unnoticedAfter = stopsNodes(fault) ? Long.MAX_VALUE : fault.from() + Disruptions.QUIET;
    return byStart.subMap(fault.from(), false, suspicion.time(), true).reversed().values().stream()
        .flatMap(List::stream)
        .anyMatch(later ->
            later.from() > unnoticedAfter
                || (later.spent() >= suspicion.time() && concerns(suspicion, later)));
  }

  private static boolean concerns(FaultObservations.Suspicion suspicion, FaultSpan fault) {
    return fault.affected().explains(suspicion.node(), suspicion.suspect());
  }
}
