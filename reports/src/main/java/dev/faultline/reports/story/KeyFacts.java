package dev.faultline.reports.story;

import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Recording;
import dev.faultline.stateview.StateDrawing.KeyFact;
import dev.faultline.trace.Candidacy;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Following;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The facts that make key moments: changes of leader, suspicions, and those that a state view
 * marks.
 */
final class KeyFacts {
  private static final String ELECTION = "election";
  private static final String STEP_DOWN = "step-down";
  private static final String SUSPICION = "suspicion";

  /** A reaction may follow a fault, or its end, by this many nanoseconds. */
  static final long REACTION_NANOS = 5_000_000_000L;

  /** A fact that a view has marked may be routine, so it counts for a shorter time. */
  private static final long MARKED_REACTION_NANOS = 1_000_000_000L;

  private static final int MAX_REACTIONS = 4;
  private static final int MAX_KINDS = 12;

  private final SubjectIndex subjects;
  private final List<KeyFact> all = new ArrayList<>();
  private final List<Reported> candidacies = new ArrayList<>();

  KeyFacts(Recording recording, List<KeyFact> marked, SubjectIndex subjects) {
    this.subjects = subjects;
    all.addAll(marked);
    Set<Reported> isMarked = marked.stream().map(KeyFact::fact).collect(Collectors.toSet());
    Map<NodeId, Long> leadingSince = new HashMap<>();
    for (List<Reported> facts : List.of(recording.rareSkippedFacts(), recording.facts())) {
      for (Reported fact : facts) {
        // A proposer of Paxos leads only for one key.
        if (fact.fact() instanceof Leadership && subjects.of(fact).isEmpty()) {
          all.add(new KeyFact(ELECTION, fact));
          leadingSince.put(fact.node(), fact.event());
        } else if (fact.fact() instanceof Following) {
          Long since = leadingSince.remove(fact.node());
          if (since != null && !hasRestarted(recording, fact, since)) {
            all.add(new KeyFact(STEP_DOWN, fact));
          }
        } else if (fact.fact() instanceof Detection && !isMarked.contains(fact)) {
          all.add(new KeyFact(SUSPICION, fact));
        } else if (fact.fact() instanceof Candidacy) {
          candidacies.add(fact);
        }
      }
    }
    all.sort(Comparator.comparingLong(each -> each.fact().event()));
  }

  private static boolean hasRestarted(Recording recording, Reported fact, long since) {
    return recording.starts().stream()
        .anyMatch(start ->
            start.node().equals(fact.node())
                && start.event() > since
                && start.event() <= fact.event());
  }

  /** Returns the first fact of each of the first kinds, up to the end of the fault phase. */
  List<KeyFact> firstOfEachKind(long until) {
    Set<String> kinds = new HashSet<>();
    return all.stream()
        .filter(each -> each.fact().time() < until && kinds.add(each.kind()))
        .limit(MAX_KINDS)
        .toList();
  }

  Optional<KeyFact> in(long event) {
    return all.stream().filter(each -> each.fact().event() == event).findFirst();
  }

  /**
   * Returns the first key fact of each kind from a fault's start until shortly after its end or the
   * next fault. Those of subjects are routine, and so are those about nodes that it did not affect.
   */
  List<Reported> reactionsTo(FaultSpan fault, List<FaultSpan> faults) {
    Predicate<Reported> isInPeriod = periodOf(fault, faults);
    Set<String> kinds = new HashSet<>();
    return all.stream()
        .filter(each -> isInPeriod.test(each.fact()) && subjects.in(each.fact().fact()).isEmpty())
        .filter(each ->
            !(each.fact().fact() instanceof Detection found)
                || fault.affected().explains(each.fact().node(), found.suspect()))
        .filter(each ->
            List.of(ELECTION, STEP_DOWN, SUSPICION).contains(each.kind())
                || each.fact().time() < fault.spent() + MARKED_REACTION_NANOS)
        .filter(each -> kinds.add(each.kind()))
        .limit(MAX_REACTIONS)
        .map(KeyFact::fact)
        .toList();
  }

  /** Returns the candidacies in the same period, up to its first election. */
  List<Reported> candidaciesAfter(FaultSpan fault, List<FaultSpan> faults) {
    Predicate<Reported> isInPeriod = periodOf(fault, faults);
    long elected =
        all.stream()
            .filter(each -> each.kind().equals(ELECTION))
            .map(KeyFact::fact)
            .filter(isInPeriod)
            .mapToLong(Reported::event)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    return candidacies.stream().filter(isInPeriod).filter(each -> each.event() < elected).toList();
  }

  private static Predicate<Reported> periodOf(FaultSpan fault, List<FaultSpan> faults) {
    long next =
        faults.stream()
            .mapToLong(FaultSpan::from)
            .filter(time -> time > fault.from() && time >= fault.spent())
            .min()
            .orElse(Long.MAX_VALUE);
    long until = Math.min(next, fault.spent() + REACTION_NANOS);
    return fact -> fact.time() >= Math.max(1, fault.from()) && fact.time() < until;
  }
}
