package dev.faultline.protocols.twophase.system;

import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricCollector;
import dev.faultline.figures.MetricUnit;
import dev.faultline.protocols.business.UncompensatedStepMetricCollector;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.ProbeTransactionDetector;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.LockFact;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Measures what locking costs a workflow after the warm-up, and whether an order took effect only
 * in part. It ignores the probes of the recovery phase, which all contend for one key.
 */
final class WorkflowMetricCollector implements MetricCollector {
  private static final Metric RETRIES =
      new Metric("retries", "aborted attempts that were retried", MetricUnit.COUNT);
  private static final Metric LOCK_WAITS =
      new Metric("lockWaits", "waits for a lock", MetricUnit.COUNT);
  private static final Metric MEAN_LOCK_TIME =
      new Metric("meanLockTime", "mean lock time of committed orders", MetricUnit.NANOSECONDS);
  private static final Metric LONGEST_LOCK_TIME =
      new Metric("longestLockTime", "longest lock time", MetricUnit.NANOSECONDS);

  private final long warmUpNanos;
  private final ProbeTransactionDetector probes;

  /** When each branch got its locks; never iterated. */
  private final Map<Branch, Long> lockedSince = new HashMap<>();

  /** The request that each client made last; never iterated. */
  private final Map<Session, Long> lastRequests = new HashMap<>();

  /** The first decision that a participant applied to each transaction; never iterated. */
  private final Map<Txid, Boolean> outcomes = new HashMap<>();

  /** The transactions that committed at one participant and aborted at another; never iterated. */
  private final Set<Txid> halfDone = new HashSet<>();

  private final LongSummaryStatistics lockTimes = new LongSummaryStatistics();
  private final LongSummaryStatistics committedLockTimes = new LongSummaryStatistics();
  private long retries;
  private long lockWaits;

  private record Branch(Txid id, NodeId participant) {}

  WorkflowMetricCollector(long warmUpNanos, long durationNanos) {
    this.warmUpNanos = warmUpNanos;
    this.probes = new ProbeTransactionDetector(durationNanos);
  }

  @Override
  public List<Metric> metrics() {
    return List.of(
        UncompensatedStepMetricCollector.HALF_DONE,
        RETRIES,
        LOCK_WAITS,
        MEAN_LOCK_TIME,
        LONGEST_LOCK_TIME);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    probes.on(fact, time);
    switch (fact) {
      case Attempted attempt -> {
        if (Objects.equals(lastRequests.put(attempt.session(), attempt.number()), attempt.number())
            && isMeasured(attempt.id(), time)) {
          retries++;
        }
      }
      case LockFact.Waits(Txid id) when isMeasured(id, time) -> lockWaits++;
      case LockFact.Acquired(Txid id) when isMeasured(id, time) ->
          lockedSince.put(new Branch(id, node), time);
      case LockFact.Released(Txid id) -> unlock(new Branch(id, node), time, /* committed= */ false);
      case Finished finished when !probes.contains(finished.id()) -> {
        unlock(new Branch(finished.id(), node), time, finished.commit());
        if (outcomes.computeIfAbsent(finished.id(), id -> finished.commit()) != finished.commit()) {
          halfDone.add(finished.id());
        }
      }
      default -> {}
    }
  }

  private boolean isMeasured(Txid id, long time) {
    return time >= warmUpNanos && !probes.contains(id);
  }

  private void unlock(Branch branch, long time, boolean committed) {
    Long since = lockedSince.remove(branch);
    if (since != null) {
      lockTimes.accept(time - since);
      if (committed) {
        committedLockTimes.accept(time - since);
      }
    }
  }

  @Override
  public Measurements measure(long end) {
    return new Measurements(
        List.of(
            UncompensatedStepMetricCollector.HALF_DONE.exactly(halfDone.size()),
            RETRIES.exactly(retries),
            LOCK_WAITS.exactly(lockWaits),
            MEAN_LOCK_TIME.ratio(
                committedLockTimes.getSum(),
                committedLockTimes.getCount(),
                "no order with a lock committed"),
            lockTimes.getCount() == 0
                ? LONGEST_LOCK_TIME.unmeasured("no lock was released")
                : LONGEST_LOCK_TIME.exactly(lockTimes.getMax())),
        List.of());
  }
}
