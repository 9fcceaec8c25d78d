package dev.faultline.ledger;

import dev.faultline.fault.FaultSpan;
import dev.faultline.ledger.ImpactReference.Impact;
import dev.faultline.ledger.Reference.Span;
import dev.faultline.protocols.primarybackup.Position;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Acknowledged;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import dev.faultline.trace.Candidacy;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Effectuation;
import dev.faultline.trace.GroupElection;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The figures of {@code docs/reference/figures.md} that come from facts, computed from a whole
 * trace in the plainest way: {@code detect}, {@code twice} and {@code writes lost}.
 */
final class FactReference {
  private record Suspicion(long time, NodeId by, NodeId of) {}

  private final List<Reported> facts;
  private final List<FaultSpan> faults;
  private final long duration;

  /** Takes the faults that acted. */
  FactReference(List<Reported> facts, List<FaultSpan> faults, long duration) {
    this.facts = facts;
    this.faults = faults;
    this.duration = duration;
  }

  private List<Reported> all(Class<?> type) {
    return facts.stream().filter(reported -> type.isInstance(reported.fact())).toList();
  }

  // Detection

  boolean hasCandidacies() {
    return !all(Candidacy.class).isEmpty();
  }

  private List<Suspicion> suspicions() {
    List<Suspicion> suspicions = new ArrayList<>();
    NodeId leader = null;
    Map<List<NodeId>, NodeId> groupLeaders = new HashMap<>();
    for (Reported reported : facts) {
      if (reported.fact() instanceof Leadership) {
        leader = reported.node();
      } else if (reported.fact() instanceof GroupElection(List<NodeId> group, boolean won)) {
        NodeId last = groupLeaders.getOrDefault(group, reported.node());
        if (won) {
          groupLeaders.put(group, reported.node());
        } else if (!last.equals(reported.node())) {
          suspicions.add(new Suspicion(reported.time(), reported.node(), last));
        }
      } else if (reported.fact() instanceof Detection detection) {
        suspicions.add(new Suspicion(reported.time(), reported.node(), detection.suspect()));
      } else if (reported.fact() instanceof Candidacy && leader != null) {
        suspicions.add(new Suspicion(reported.time(), reported.node(), leader));
      }
    }
    return suspicions;
  }

  private static boolean explains(FaultSpan fault, Suspicion suspicion) {
    return fault.from() <= suspicion.time()
        && (fault.affected().nodes().isEmpty()
            || fault.affected().nodes().contains(suspicion.of())
            || (fault.affected().isolated() && fault.affected().nodes().contains(suspicion.by())));
  }

  /**
   * Returns the time to detect a fault; empty if nobody did. The last moment of the stretch counts,
   * because the overdue timers of a paused node fire then, unless the recovery begins with it.
   */
  OptionalLong detect(FaultSpan fault, Impact impact) {
    boolean harmless = impact.recover().equals("no dip");
    LongStream firsts =
        suspicions().stream()
            .filter(suspicion -> suspicion.time() < duration)
            .filter(suspicion -> suspicion.time() <= impact.until() && explains(fault, suspicion))
            .filter(suspicion -> !harmless || !isOfLaterFault(suspicion, fault))
            .collect(Collectors.toMap(Suspicion::of, Suspicion::time, Math::min))
            .values()
            .stream()
            .mapToLong(time -> time - fault.from());
    return List.of("crash", "wipe", "kill", "stop", "upgrade", "pause").contains(fault.kind())
        ? firsts.max()
        : firsts.min();
  }

  private boolean isOfLaterFault(Suspicion suspicion, FaultSpan fault) {
    return faults.stream()
        .filter(later -> later.from() > fault.from() && suspicion.time() <= later.spent())
        .anyMatch(later -> explains(later, suspicion));
  }

  // Duplicates and lost writes

  /** Returns the time in which duplicates and lost writes count for a fault. */
  Span untilNextFault(FaultSpan fault) {
    return new Span(
        fault.from(),
        faults.stream()
            .mapToLong(FaultSpan::from)
            .filter(from -> from > fault.from() && from >= fault.spent())
            .min()
            .orElse(Reference.NEVER));
  }

  /** Returns when requests took effect for the second time. */
  List<Long> secondExecutions() {
    Map<Long, List<Long>> executions = new LinkedHashMap<>();
    for (Reported reported : facts) {
      if (reported.fact() instanceof Effectuation effect) {
        executions
            .computeIfAbsent(effect.requestKey(), key -> new ArrayList<>())
            .add(reported.time());
      }
    }
    return executions.values().stream()
        .filter(times -> times.size() > 1 && times.getFirst() < duration)
        .map(times -> times.get(1))
        .toList();
  }

  /**
   * Returns when writes turned out to be lost. In {@code docs/systems/failover.md} a write is lost
   * if it was acknowledged and a later primary begins without it.
   */
  List<Long> lostWrites() {
    List<Reported> promotions = all(Promoted.class);
    Map<List<?>, Long> lost = new HashMap<>();
    for (Reported answer : all(Acknowledged.class)) {
      Acknowledged write = (Acknowledged) answer.fact();
      int group = write.write().group();
      for (Reported promotion : promotions) {
        Promoted primary = (Promoted) promotion.fact();
        if (primary.group() == group
            && primary.epoch() > write.epoch()
            && !holds(promotions, group, primary.base(), write.position())) {
          long known = Math.max(answer.time(), promotion.time());
          lost.merge(List.of(group, write.position()), known, Math::min);
        }
      }
    }
    return List.copyOf(lost.values());
  }

  /** A log holds the entries of its last epoch, and what the primary of that epoch began with. */
  private static boolean holds(List<Reported> promotions, int group, Position end, Position entry) {
    if (end.epoch() <= entry.epoch()) {
      return end.epoch() == entry.epoch() && end.index() >= entry.index();
    }
    return promotions.stream()
        .map(promotion -> (Promoted) promotion.fact())
        .filter(primary -> primary.group() == group && primary.epoch() == end.epoch())
        .anyMatch(primary -> holds(promotions, group, primary.base(), entry));
  }
}
