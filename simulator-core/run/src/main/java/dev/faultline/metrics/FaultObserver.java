package dev.faultline.metrics;

import dev.faultline.check.FactObserver;
import dev.faultline.check.LostWrites;
import dev.faultline.history.FaultTimes;
import dev.faultline.history.Slots;
import dev.faultline.history.Symptoms;
import dev.faultline.trace.Candidacy;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Effectuation;
import dev.faultline.trace.Escalation;
import dev.faultline.trace.Fact;
import dev.faultline.trace.GroupElection;
import dev.faultline.trace.Leadership;
import dev.faultline.values.NodeId;
import dev.faultline.values.PerClassCache;
import dev.faultline.work.Period;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the suspected failures, duplicate executions and lost writes ({@link Symptoms}) of a run
 * from the facts that nodes report.
 */
public class FaultObserver implements FactObserver {
  /** The request keys kept to find duplicates, if faults or message loss can delay one for long. */
  private static final int REMEMBERED_WITH_FAULTS = 1 << 18;

  /** The request keys kept otherwise: duplicates then arrive soon, and these fit the CPU cache. */
  private static final int REMEMBERED = 1 << 14;

  private final long until;
  private final long slot;
  private final FaultTimes faults;
  private final Optional<LostWrites> lostWrites;
  private final int remembered;

  /** Null until a node reports that it has executed a request. */
  private @Nullable DuplicateKeyCounter executed;

  /** The observers by fact class; testing each fact against several interfaces would be slow. */
  private final PerClassCache<FactObserver[]> routes = new PerClassCache<>(this::route);

  private final List<Symptoms.Suspicion> suspicions = new ArrayList<>();

  /** The time slot in which each node was last suspected of having failed; never iterated. */
  private final Map<NodeId, Long> suspected = new HashMap<>();

  private final SortedMap<Long, Long> writesLost = new TreeMap<>();

  /** The last leader of each group that holds its own elections; never iterated. */
  private final Map<List<NodeId>, NodeId> groupLeaders = new HashMap<>();

  private long escalations;
  private boolean detects;
  private @Nullable NodeId leader;

  /**
   * Creates a collector that does not know the times of faults.
   *
   * @param detects whether the system declares that it reports failure detections; it is also
   *     assumed once the system reports one
   */
  public FaultObserver(
      Period period, boolean hasFaults, boolean detects, Optional<LostWrites> lostWrites) {
    this(period, hasFaults, detects, lostWrites, new FaultTimes());
  }

  /**
   * Creates a collector that counts in time slots, which are split wherever a fault begins or ends.
   */
  public FaultObserver(
      Period period,
      boolean hasFaults,
      boolean detects,
      Optional<LostWrites> lostWrites,
      FaultTimes faults) {
    this.faults = faults;
    this.until = period.until();
    this.slot = Slots.lengthIn(period);
    this.remembered = hasFaults ? REMEMBERED_WITH_FAULTS : REMEMBERED;
    this.detects = detects;
    this.lostWrites = lostWrites;
  }

  @Override
  public void on(Fact fact, NodeId node, long time, long event) {
    for (FactObserver observer : routes.get(fact.getClass())) {
      observer.on(fact, node, time, event);
    }
  }

  private FactObserver[] route(Class<?> type) {
    List<FactObserver> route = new ArrayList<>();
    if (Detection.class.isAssignableFrom(type)) {
      route.add((fact, node, time, event) -> suspects(node, ((Detection) fact).suspect(), time));
    }
    if (Candidacy.class.isAssignableFrom(type)) {
      route.add((fact, node, time, event) -> suspects(node, leader, time));
    }
    if (Leadership.class.isAssignableFrom(type)) {
      route.add((fact, node, time, event) -> leader = node);
    }
    if (type == GroupElection.class) {
      route.add((fact, node, time, event) -> election((GroupElection) fact, node, time));
    }
    if (Escalation.class.isAssignableFrom(type)) {
      route.add((fact, node, time, event) -> escalations++);
    }
    if (Effectuation.class.isAssignableFrom(type)) {
      route.add((fact, node, time, event) -> executed((Effectuation) fact, time));
    }
    lostWrites
        .filter(lost -> lost.observes().stream().anyMatch(wanted -> wanted.isAssignableFrom(type)))
        .ifPresent(
            lost -> route.add((fact, node, time, event) -> lostWrites(time, lost.on(fact, node))));
    return route.toArray(FactObserver[]::new);
  }

  /** A leader that stands again, after a restart or in a minority, does not suspect itself. */
  private void election(GroupElection election, NodeId node, long time) {
    if (election.won()) {
      groupLeaders.put(election.members(), node);
    } else if (!node.equals(groupLeaders.get(election.members()))) {
      suspects(node, groupLeaders.get(election.members()), time);
    }
  }

  /** Records that one node suspects another; only a suspect's first suspicion per slot is kept. */
  private void suspects(NodeId node, @Nullable NodeId suspect, long time) {
    detects = true;
    if (suspect != null
        && time < until
        && !Objects.equals(suspected.put(suspect, slotOf(time)), slotOf(time))) {
      suspicions.add(new Symptoms.Suspicion(time, node, suspect));
    }
  }

  /** Records an execution of a request; those first executed in the recovery phase are ignored. */
  private void executed(Effectuation fact, long time) {
    if (executed == null) {
      executed = new DuplicateKeyCounter(remembered);
    }
    executed.add(fact.requestKey(), slotOf(time), time < until);
  }

  private void lostWrites(long time, long count) {
    if (count > 0) {
      writesLost.merge(slotOf(time), count, Long::sum);
    }
  }

  /**
   * Returns the start of the time slot that contains this time. Slots are split where a fault
   * begins or ends, so that the length of the run does not affect the counts per fault.
   */
  private long slotOf(long time) {
    long measured = Math.min(time, until - 1);
    return Math.max(measured - measured % slot, faults.changeUpTo(measured));
  }

  /** Returns how many acknowledged writes have not yet reached the servers that own them. */
  public long unsettledWrites() {
    return lostWrites.map(LostWrites::unsettled).orElse(0L);
  }

  public Symptoms symptoms() {
    return symptomsWith(lostWrites.map(counted -> new Symptoms.Counts(writesLost)));
  }

  /** Returns the symptoms of a system whose meter found that writes were lost at these times. */
  public Symptoms symptoms(List<Long> lossTimes) {
    SortedMap<Long, Long> bySlot = new TreeMap<>();
    lossTimes.forEach(time -> bySlot.merge(slotOf(time), 1L, Long::sum));
    return symptomsWith(Optional.of(new Symptoms.Counts(bySlot)));
  }

  private Symptoms symptomsWith(Optional<Symptoms.Counts> lost) {
    return new Symptoms(
        detects ? Optional.of(List.copyOf(suspicions)) : Optional.empty(),
        Optional.ofNullable(executed).map(keys -> new Symptoms.Counts(keys.counts())),
        lost,
        unsettledWrites(),
        escalations);
  }
}
