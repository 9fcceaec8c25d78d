package dev.faultline.consistency;

import dev.faultline.check.Finding;
import dev.faultline.consistency.CounterHistory.Range;
import dev.faultline.consistency.CounterHistory.Reading;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Checks eventual convergence: the final reads of each key return one value, which all acknowledged
 * writes and some of unknown outcome produce in some order.
 *
 * <p>No finite history refutes "eventually", so a violation needs a {@link Deadline}. Without one,
 * the last read of each session after the last write is final, and a failure is undecided.
 */
final class EventualConvergenceCheck {
  /** When the store must have converged: some time after the last write, and not before a time. */
  record Deadline(OptionalLong settleNanos, OptionalLong fromNanos) {
    static final Deadline NONE = new Deadline(OptionalLong.empty(), OptionalLong.empty());

    boolean isSet() {
      return !equals(NONE);
    }
  }

  private final ReadWriteHistory history;
  private final Deadline deadline;

  /** The writes that ended last, all at the same time. */
  private final List<HistoryEvent> lastWrites;

  private int keysRead;
  private int keysUnread;
  private int keysReadOnce;
  private int keysStale;

  EventualConvergenceCheck(ReadWriteHistory history, Deadline deadline) {
    this.history = history;
    this.deadline = deadline;
    List<HistoryEvent> writes = history.events().stream().filter(history::writes).toList();
    long last = writes.stream().mapToLong(EventualConvergenceCheck::end).max().orElse(0);
    lastWrites = writes.stream().filter(write -> end(write) == last).toList();
  }

  private static long end(HistoryEvent write) {
    return write.isOk() ? write.completed() : write.invoked();
  }

  ConsistencyVerdict decide() {
    ConsistencyVerdict decision = ConsistencyVerdict.passed();
    for (KeyHistory key : history.keys) {
      if (!key.updates.isEmpty()) {
        decision = decision.and(() -> checkKey(key, finalReads(key.reads, ReadAccess::event)));
      }
    }
    for (CounterHistory counter : history.counters) {
      if (!counter.increments.isEmpty()) {
        decision =
            decision.and(() -> checkCounter(counter, finalReads(counter.reads, Reading::event)));
      }
    }
    if (keysRead == 0) {
      return ConsistencyVerdict.undecided(
          "no written key was read after the writes had stopped"
              + (deadline.isSet() ? " and the time to settle had passed" : ""));
    }
    return decision.isPass() ? passWithWarnings() : decision;
  }

  private ConsistencyVerdict passWithWarnings() {
    ConsistencyVerdict decision =
        warn(ConsistencyVerdict.passed(), keysUnread, "have no final read, and were not checked");
    decision =
        warn(decision, keysReadOnce, "have only one final read, which cannot show divergence");
    return warn(
        decision,
        keysStale,
        "ended with a value older than an acknowledged write, which convergence allows");
  }

  private ConsistencyVerdict warn(ConsistencyVerdict decision, int keys, String what) {
    return keys == 0
        ? decision
        : decision.withWarning(
            keys + " of " + (keysRead + keysUnread) + " written keys " + what + ".");
  }

  private <T> List<T> finalReads(List<T> reads, Function<T, HistoryEvent> eventOf) {
    Map<Integer, T> selected = new LinkedHashMap<>();
    for (T read : reads) {
      HistoryEvent event = eventOf.apply(read);
      if (isAfterDeadline(event)) {
        selected.put(deadline.isSet() ? selected.size() : event.session(), read);
      }
    }
    keysRead += selected.isEmpty() ? 0 : 1;
    keysUnread += selected.isEmpty() ? 1 : 0;
    keysReadOnce += selected.size() == 1 ? 1 : 0;
    return List.copyOf(selected.values());
  }

  private boolean isAfterDeadline(HistoryEvent read) {
    return read.isOk()
        && read.invoked() >= deadline.fromNanos().orElse(Long.MIN_VALUE)
        && lastWrites.stream()
            .allMatch(write ->
                (end(write) < read.invoked() || write.precedesInSession(read))
                    && read.invoked() - end(write) >= deadline.settleNanos().orElse(0));
  }

  private ConsistencyVerdict checkKey(KeyHistory key, List<ReadAccess> reads) {
    if (reads.isEmpty()) {
      return ConsistencyVerdict.passed();
    }
    List<ReadAccess> settled =
        reads.stream().filter(EventualConvergenceCheck::hasOnlyAcknowledgedSources).toList();
    Optional<Finding> finding =
        dissenter(settled)
            .map(other -> divergence(settled.getFirst(), other))
            .or(() -> reads.stream().flatMap(read -> lostWrite(read).stream()).findFirst());
    if (finding.isPresent()) {
      return notConverged(key, finding.get());
    }
    if (dissenter(reads).isPresent()) {
      return stillPending(key);
    }
    if (!reads.getFirst().candidates().complete()) {
      return ConsistencyVerdict.undecided(
          "appended texts repeat, so the final value of "
              + key
              + " cannot be traced to its writes");
    }
    keysStale +=
        new KeyStaleness(key).lagOf(reads.getFirst()).filter(ReadStaleness::isStale).isPresent()
            ? 1
            : 0;
    return ConsistencyVerdict.passed();
  }

  private static boolean hasOnlyAcknowledgedSources(ReadAccess read) {
    return read.candidates().complete()
        ? read.candidates().all().stream()
            .flatMap(sources -> sources.all().stream())
            .allMatch(update -> update.event().isOk())
        : read.key().updates.stream().allMatch(update -> update.event().isOk());
  }

  /** Returns a read that disagrees with the first. */
  private static Optional<ReadAccess> dissenter(List<ReadAccess> reads) {
    return reads.stream().filter(read -> !value(read).equals(value(reads.getFirst()))).findFirst();
  }

  private static Object value(ReadAccess read) {
    return read.access() instanceof Access.ReadSet set
        ? new HashSet<>(set.elements())
        : read.access();
  }

  private Finding divergence(ReadAccess one, ReadAccess other) {
    AnomalyEvidenceBuilder finding = new AnomalyEvidenceBuilder(history.specification);
    addDistinctSource(one, other, finding);
    addDistinctSource(other, one, finding);
    return finding.build(
        AnomalyType.DIVERGENCE,
        1,
        "After the writes had settled, "
            + finding.phrase(one.event())
            + ", but "
            + finding.phrase(other.event()));
  }

  private static void addDistinctSource(
      ReadAccess read, ReadAccess other, AnomalyEvidenceBuilder finding) {
    if (read.candidates().isUnique() && other.candidates().isUnique()) {
      BitSet only = read.candidates().all().getFirst().offsets();
      only.andNot(other.candidates().all().getFirst().offsets());
      if (!only.isEmpty()) {
        finding.readFrom(
            read.key().updates.get(only.nextSetBit(0)).event(), read.event(), read.key());
      }
    }
  }

  private Optional<Finding> lostWrite(ReadAccess read) {
    List<WritesObservedByRead> candidates = read.candidates().all();
    if (!read.candidates().complete()
        || candidates.stream().anyMatch(sources -> lost(read.key(), sources).isEmpty())) {
      return Optional.empty();
    }
    List<WriteAccess> lost = lost(read.key(), candidates.getFirst());
    HistoryEvent write = lost.getFirst().event();
    AnomalyEvidenceBuilder finding = new AnomalyEvidenceBuilder(history.specification);
    finding.realTime(write, read.event());
    finding.missed(read.event(), write, read.key());
    return Optional.of(
        finding.build(
            AnomalyType.LOST_WRITE,
            candidates.size() == 1 ? lost.size() : 1,
            finding.phrase(write)
                + ", but after the writes had settled, "
                + finding.phrase(read.event())));
  }

  /** Returns the acknowledged updates that a value neither contains nor can have replaced. */
  private static List<WriteAccess> lost(KeyHistory key, WritesObservedByRead sources) {
    if (sources.base() != null) {
      return List.of();
    }
    BitSet contained = sources.offsets();
    return key.updates.stream()
        .filter(update -> update.event().isOk() && !contained.get(key.offset(update)))
        .toList();
  }

  private ConsistencyVerdict checkCounter(CounterHistory counter, List<Reading> reads) {
    List<CounterHistory.Entry> acknowledged = counter.acknowledged();
    long sum = acknowledged.stream().mapToLong(CounterHistory.Entry::amount).sum();
    SubsetSums unknown = counter.sums(event -> !event.isOk());
    for (Reading read : reads) {
      if (!unknown.contains(read.value() - sum)) {
        AnomalyEvidenceBuilder finding = new AnomalyEvidenceBuilder(history.specification);
        finding.realTime(acknowledged.getLast().event(), read.event());
        return notConverged(
            counter.name,
            finding.build(
                AnomalyType.LOST_WRITE,
                1,
                "After the writes had settled, "
                    + finding.phrase(read.event())
                    + ", but the acknowledged increments add "
                    + sum
                    + (unknown.range.equals(Range.ZERO)
                        ? ""
                        : ", and those of unknown outcome "
                            + unknown.describeWithout(read.value() - sum))));
      }
    }
    return reads.stream().allMatch(read -> read.value() == reads.getFirst().value())
        ? ConsistencyVerdict.passed()
        : stillPending(counter.name);
  }

  private ConsistencyVerdict notConverged(Object key, Finding finding) {
    return deadline.isSet()
        ? ConsistencyVerdict.violation(finding)
        : ConsistencyVerdict.undecided(
            "the last reads of "
                + key
                + " disagree or miss a write, but no settle time is given, so the store may just be slow");
  }

  private static ConsistencyVerdict stillPending(Object key) {
    return ConsistencyVerdict.undecided(
        "the final reads of "
            + key
            + " disagree, but only about writes of unknown outcome, which may take effect at any time");
  }
}
