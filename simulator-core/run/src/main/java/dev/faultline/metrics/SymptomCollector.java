package dev.faultline.metrics;

import dev.faultline.check.LostWrites;
import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricAlias;
import dev.faultline.figures.MetricReportSection;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.history.FaultObservations;
import dev.faultline.history.FaultTimes;
import dev.faultline.trace.Candidacy;
import dev.faultline.trace.DeadLetterFact;
import dev.faultline.trace.Detection;
import dev.faultline.trace.Effectuation;
import dev.faultline.trace.Fact;
import dev.faultline.trace.GroupElection;
import dev.faultline.trace.Leadership;
import dev.faultline.values.NodeId;
import dev.faultline.work.Period;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the suspected failures, duplicate executions and lost writes ({@link FaultObservations})
 * of a run from the facts that nodes report. Every run has one. The gates {@code writesLost} and
 * {@code executedTwice} limit its metrics, unless the system has a collector of its own for them.
 */
public final class SymptomCollector implements LostWritesMetricCollector {
  private static final MetricAlias ALIAS = MetricAlias.of("symptoms");

  static final Metric WRITES_LOST =
      new Metric("writesLost", "acknowledged writes lost", MetricUnit.COUNT).aliased(ALIAS);
  static final Metric EXECUTED_TWICE =
      new Metric("executedTwice", "requests executed twice", MetricUnit.COUNT).aliased(ALIAS);

  private static final List<Class<? extends Fact>> OBSERVED =
      List.of(
          Effectuation.class,
          Detection.class,
          Candidacy.class,
          Leadership.class,
          GroupElection.class,
          DeadLetterFact.class);

  private static final int SLOTS_PER_WINDOW = 100;

  /** The request keys kept to find duplicates, if faults or message loss can delay one for long. */
  private static final int REMEMBERED_WITH_FAULTS = 1 << 18;

  /** The request keys kept otherwise: duplicates then arrive soon, and these fit the CPU cache. */
  private static final int REMEMBERED = 1 << 14;

  private final long until;
  private final long slot;
  private final FaultTimes faults;
  private final Optional<LostWrites> lostWrites;
  private final List<Class<? extends Fact>> lossFacts;
  private final int remembered;

  /** Null until a node reports that it has executed a request. */
  private @Nullable DuplicateKeyCounter executed;

  private final List<FaultObservations.Suspicion> suspicions = new ArrayList<>();

  /** The time slot in which each node was last suspected of having failed; never iterated. */
  private final Map<NodeId, Long> suspected = new HashMap<>();

  private final SortedMap<Long, Long> writesLost = new TreeMap<>();

  /** The last leader of each group that holds its own elections; never iterated. */
  private final Map<List<NodeId>, NodeId> groupLeaders = new HashMap<>();

  private long escalations;
  private boolean detects;
  private @Nullable NodeId leader;
  private Optional<FaultObservations.Counts> reportedLosses = Optional.empty();

  /**
   * Creates a collector that counts in time slots, which are split wherever a fault begins or ends.
   *
   * @param detects whether the system declares that it reports failure detections; it is also
   *     assumed once the system reports one
   */
  public SymptomCollector(
      Period period,
      boolean hasFaults,
      boolean detects,
      Optional<LostWrites> lostWrites,
      FaultTimes faults) {
    this.faults = faults;
    this.until = period.until();
    this.slot = Math.ceilDiv(period.window(), SLOTS_PER_WINDOW);
    this.remembered = hasFaults ? REMEMBERED_WITH_FAULTS : REMEMBERED;
    this.detects = detects;
    this.lostWrites = lostWrites;
    this.lossFacts = lostWrites.map(LostWrites::observes).orElse(List.of());
  }

  @Override
  public List<Metric> metrics() {
    return List.of(WRITES_LOST, EXECUTED_TWICE);
  }

  @Override
  public Metric lostWrites() {
    return WRITES_LOST;
  }

  @Override
  public Optional<Metric> duplicateWrites() {
    return Optional.of(EXECUTED_TWICE);
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return Stream.concat(OBSERVED.stream(), lossFacts.stream()).toList();
  }

  /** Faults affect machines, so a session of a client counts as that client. */
  @Override
  public void on(Fact fact, NodeId node, long time) {
    if (fact instanceof Effectuation effectuation) {
      executed(effectuation, time);
    }
    if (fact instanceof Detection detection) {
      suspects(node.machine(), detection.suspect(), time);
    }
    if (fact instanceof Candidacy) {
      suspects(node.machine(), leader, time);
    }
    if (fact instanceof Leadership) {
      leader = node.machine();
    }
    if (fact instanceof GroupElection election) {
      election(election, node.machine(), time);
    }
    if (fact instanceof DeadLetterFact) {
      escalations++;
    }
    if (isLossFact(fact)) {
      countLosses(time, lostWrites.orElseThrow().on(fact, node.machine()));
    }
  }

  private boolean isLossFact(Fact fact) {
    for (int i = 0; i < lossFacts.size(); i++) {
      if (lossFacts.get(i).isInstance(fact)) {
        return true;
      }
    }
    return false;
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
      suspicions.add(new FaultObservations.Suspicion(time, node, suspect));
    }
  }

  /** Records an execution of a request; those first executed in the recovery phase are ignored. */
  private void executed(Effectuation fact, long time) {
    if (executed == null) {
      executed = new DuplicateKeyCounter(remembered);
    }
    executed.add(fact.requestKey(), slotOf(time), time < until);
  }

  private void countLosses(long time, long count) {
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

  /** Takes the lost writes of the symptoms from another collector, which found these times. */
  public void useLossTimes(List<Long> times) {
    SortedMap<Long, Long> bySlot = new TreeMap<>();
    times.forEach(time -> bySlot.merge(slotOf(time), 1L, Long::sum));
    reportedLosses = Optional.of(new FaultObservations.Counts(bySlot));
  }

  /** Returns the requests that took effect again so far; empty if no effect was reported. */
  public Optional<FaultObservations.Counts> executedTwice() {
    return Optional.ofNullable(executed).map(keys -> new FaultObservations.Counts(keys.counts()));
  }

  /** Returns the suspicions so far; empty if the system reports none. */
  public Optional<List<FaultObservations.Suspicion>> suspicions() {
    return detects ? Optional.of(List.copyOf(suspicions)) : Optional.empty();
  }

  /**
   * Returns a section with the {@link FaultObservations} as its details, from which outputs show
   * them.
   */
  @Override
  public Measurements measure(long end) {
    FaultObservations symptoms =
        new FaultObservations(
            suspicions(),
            executedTwice(),
            reportedLosses.or(
                () -> lostWrites.map(counted -> new FaultObservations.Counts(writesLost))),
            unsettledWrites(),
            escalations);
    List<MetricValue> values =
        List.of(
            total(WRITES_LOST, symptoms.writesLost()),
            total(EXECUTED_TWICE, symptoms.executedTwice()));
    return Measurements.NONE.withSection(
        MetricReportSection.of(values)
            .at(MetricReportSection.Position.OPERATIONS)
            .withDetails(symptoms));
  }

  private static MetricValue total(Metric metric, Optional<FaultObservations.Counts> counts) {
    return counts
        .map(FaultObservations.Counts::total)
        .map(total -> metric.exactly(total).withStatement(metric.description() + ": " + total))
        .orElseGet(() -> metric.unmeasured(notReported(metric)));
  }

  static String notReported(Metric metric) {
    return "the system does not report " + metric.description();
  }
}
