package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.OperationTable.NEVER;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Finds the outages of all subjects, from the coarsest to the finest. A subject has an outage of
 * its own only if those of coarser subjects do not explain it, nor a longer one of a finer subject.
 */
final class OutageFinder {
  /** One more loss of a finer subject may be a stray error. */
  private static final int MIN_FURTHER_LOSSES = 2;

  /** An outage is a total one if no other operation succeeds in this share of it. */
  private static final double MIN_TOTAL = 0.85;

  private final OperationTable table;
  private final LatencyObjective objective;
  private final FaultTimeline faults;

  /** From this time on, a subject that has had no success yet is down, and not starting. */
  private final long startedAt;

  private final boolean isClosedLoop;
  private final List<SubjectPartition> partitions;

  /** The rows of each subject, for the partitions that have been needed and not yet searched. */
  private final Map<SubjectPartition, int[][]> rowsByPartition = new HashMap<>();

  /** The gaps between any two successes that are no outage by themselves, by their start. */
  private final NavigableMap<Long, SuccessGap> unconfirmedTotals = new TreeMap<>();

  private final List<Found> found = new ArrayList<>();
  private final List<SubjectOutage> outages;
  private final BitSet inOutage = new BitSet();
  private final BitSet inStartUp = new BitSet();
  private long totalResolution;
  private long partialResolution;

  private record Candidate(int subject, SuccessGap gap) {}

  private record Found(
      SubjectPartition partition, int subject, SuccessGap gap, boolean isOver, long lost) {}

  OutageFinder(
      OperationTable table,
      LatencyObjective objective,
      FaultTimeline faults,
      long startedAt,
      boolean isClosedLoop) {
    this.table = table;
    this.objective = objective;
    this.faults = faults;
    this.startedAt = startedAt;
    this.isClosedLoop = isClosedLoop;
    this.partitions = SubjectPartition.all(table.dictionary());
    partitions.forEach(this::search);
    this.outages = withShares();
  }

  private void search(SubjectPartition partition) {
    int[][] rowsBySubject = rows(partition);
    rowsByPartition.remove(partition);
    BitSet explained = (BitSet) inOutage.clone();
    explained.or(inStartUp);
    OutageSignificance significance =
        new OutageSignificance(
            table, objective, faults, partition, rowsBySubject, explained, isClosedLoop);
    OutageMeasurability measurability =
        new OutageMeasurability(
            table, objective, faults, partition.size() == 1, explained, isClosedLoop);
    int before = found.size();
    List<Candidate> doubtful = new ArrayList<>();
    for (int index = 0; index < partition.size(); index++) {
      int[] rows = rowsBySubject[index];
      OperationSubject subject = partition.subject(index);
      // At a low rate, an ordinary gap between arrivals does not end a total outage.
      long meanGap = subject.isAll() ? faults.until() / Math.max(1, table.size()) : 0;
      for (SuccessGap whole :
          SuccessGap.all(
              table, rows, objective.shortestOutage(), this::isPrompt, meanGap, faults.until())) {
        SuccessGap gap =
            withoutStartUp(
                rows, whole.withoutOverlap(table, rows, objective, faults.until()), subject);
        if (gap.length() > 0
            && measurability.isMeasurable(rows, gap)
            && significance.isImprobable(rows, gap)
            && !isPartOfLongerStreak(partition, rows, gap, explained)) {
          Optional<SuccessGap> total = confirmedTotal(partition, index, gap, explained);
          if (total.isPresent()) {
            addTotal(total.get(), explained);
          } else {
            add(partition, index, rows, gap);
          }
        } else if (subject.part().isPresent() && measurability.hasSeveralBad(rows, gap)) {
          doubtful.add(new Candidate(index, gap));
        } else {
          noteUnresolved(subject, rows, gap, explained);
          if (subject.isAll() && !isPartOfLongerStreak(partition, rows, gap, explained)) {
            unconfirmedTotals.put(gap.from(), gap);
          }
        }
      }
    }
    NavigableMap<Long, Long> certain = new TreeMap<>();
    found
        .subList(before, found.size())
        .forEach(each -> certain.merge(each.gap().from(), each.gap().to(), Math::min));
    for (Candidate each : doubtful) {
      int[] rows = rowsBySubject[each.subject()];
      if (containsAny(each.gap(), certain) && significance.isImprobable(rows, each.gap())) {
        add(partition, each.subject(), rows, each.gap());
      } else {
        noteUnresolved(partition.subject(each.subject()), rows, each.gap(), explained);
      }
    }
  }

  /** Returns whether a success cannot have waited for the end of an outage. */
  private boolean isPrompt(int row) {
    return table.latency(row) < objective.shortestOutage()
        || (faults.changeAfter(table.scheduled(row)) > table.ended(row)
            && objective.isUsual(table.latency(row)));
  }

  /** A part with few operations can share the outage of a busier one, as on the same server. */
  private static boolean containsAny(SuccessGap gap, NavigableMap<Long, Long> endByStart) {
    return endByStart.subMap(gap.previousSuccess(), gap.nextSuccess()).values().stream()
        .anyMatch(end -> end <= gap.nextSuccess());
  }

  private long timeBetweenSuccesses(SuccessGap gap) {
    return Math.min(gap.nextSuccess(), faults.until()) - Math.max(0, gap.previousSuccess());
  }

  private int[][] rows(SubjectPartition partition) {
    return rowsByPartition.computeIfAbsent(partition, absent -> partition.rows(table));
  }

  /**
   * Returns whether the losses in a gap all belong to a finer subject that goes on losing before or
   * after it. The gap then arose only because no other operations were sent.
   */
  private boolean isPartOfLongerStreak(
      SubjectPartition partition, int[] rows, SuccessGap gap, BitSet explained) {
    IntPredicate isEvidence = row -> table.wasSent(row) && !explained.get(row);
    int[] lost =
        Arrays.stream(rows, gap.first(), gap.end()).filter(isEvidence.and(table::isLost)).toArray();
    for (SubjectPartition finer :
        partitions.subList(partitions.indexOf(partition) + 1, partitions.size())) {
      int subject = lost.length == 0 ? SubjectPartition.NONE : finer.subjectOf(table, lost[0]);
      if (subject == SubjectPartition.NONE
          || IntStream.of(lost).anyMatch(row -> finer.subjectOf(table, row) != subject)) {
        continue;
      }
      int[] its = rows(finer)[subject];
      int at = Arrays.binarySearch(its, lost[0]);
      long streak =
          consecutiveLosses(its, at - 1, -1, isEvidence)
              + consecutiveLosses(its, at, 1, isEvidence);
      if (streak >= lost.length + MIN_FURTHER_LOSSES) {
        return true;
      }
    }
    return false;
  }

  private long consecutiveLosses(int[] rows, int start, int step, IntPredicate isEvidence) {
    return IntStream.iterate(start, i -> i >= 0 && i < rows.length, i -> i + step)
        .map(i -> rows[i])
        .filter(isEvidence)
        .takeWhile(table::isLost)
        .count();
  }

  /** The time until a subject's first success is no outage, unless a fault prolongs it. */
  private SuccessGap withoutStartUp(int[] rows, SuccessGap gap, OperationSubject subject) {
    if (gap.first() > 0 || gap.nextSuccess() == NEVER) {
      return gap;
    }
    IntStream.range(0, gap.end())
        .map(i -> rows[i])
        .filter(row -> table.scheduled(row) < startedAt)
        .filter(
            row -> subject.isAll() || table.isLost(row) || objective.isMissedBy(table.latency(row)))
        .forEach(inStartUp::set);
    return gap.after(startedAt);
  }

  /**
   * Returns the gap between any two successes that an outage of a finer subject confirms, if any.
   */
  private Optional<SuccessGap> confirmedTotal(
      SubjectPartition partition, int subject, SuccessGap gap, BitSet explained) {
    IntPredicate isOtherAndBad =
        row ->
            partition.subjectOf(table, row) != subject
                && !explained.get(row)
                && table.wasSent(row)
                && (table.isLost(row) || objective.isMissedBy(table.responseTime(row)));
    return Optional.ofNullable(unconfirmedTotals.floorEntry(gap.from() + gap.length() / 2))
        .map(Map.Entry::getValue)
        .filter(total -> (double) total.overlap(gap) >= MIN_TOTAL * (double) gap.length())
        .filter(total -> IntStream.range(total.first(), total.end()).anyMatch(isOtherAndBad));
  }

  private void addTotal(SuccessGap total, BitSet explained) {
    unconfirmedTotals.remove(total.from());
    add(partitions.getFirst(), 0, rows(partitions.getFirst())[0], total);
    explained.set(total.first(), total.end());
  }

  private void add(SubjectPartition partition, int subject, int[] rows, SuccessGap gap) {
    double lost = 0;
    for (int i = firstUncounted(partition, subject, gap); i < gap.end(); i++) {
      inOutage.set(rows[i]);
      lost += table.isLost(rows[i]) ? table.weight(rows[i]) : 0;
    }

    boolean isOver =
        gap.nextSuccess() < faults.until()
            || (!partition.subject(subject).isAll() && isUnused(rows, gap));
    found.add(new Found(partition, subject, gap, isOver, Math.round(lost)));
  }

  /** Where successes take long, consecutive gaps share operations. They count for the first. */
  private int firstUncounted(SubjectPartition partition, int subject, SuccessGap gap) {
    if (found.isEmpty()) {
      return gap.first();
    }
    Found last = found.getLast();
    boolean precedes =
        last.partition() == partition
            && last.subject() == subject
            && last.gap().first() < gap.first();
    return precedes ? Math.max(gap.first(), last.gap().end()) : gap.first();
  }

  /**
   * The clients of a closed loop send more or less during an outage, so these times are left out.
   */
  private List<SubjectOutage> withShares() {
    BitSet atypical = new BitSet();
    if (isClosedLoop) {
      found.forEach(
          each -> atypical.set(table.rowAt(each.gap().from()), table.rowAt(each.gap().to())));
    }
    Map<SubjectPartition, LoadShares> shares = new HashMap<>();
    return found.stream()
        .map(each ->
            new SubjectOutage(
                each.partition().subject(each.subject()),
                each.gap().from(),
                each.gap().to(),
                each.isOver(),
                shares
                    .computeIfAbsent(each.partition(), by -> new LoadShares(table, by, atypical))
                    .of(each.subject()),
                each.lost(),
                timeBetweenSuccesses(each.gap()) - each.gap().length()))
        .sorted(Comparator.comparingLong(SubjectOutage::from))
        .toList();
  }

  /** Returns whether nothing shows that a subject stayed down after its last operation. */
  private boolean isUnused(int[] rows, SuccessGap gap) {
    long last = table.scheduled(rows[gap.end() - 1]);
    double meanGap = (double) last / rows.length;
    return gap.to() < faults.until() - objective.shortestOutage()
        && ((faults.healedAt() > last && faults.healedAt() < faults.until())
            || (double) (faults.until() - last) > Significance.CONCLUSIVE * meanGap);
  }

  private void noteUnresolved(
      OperationSubject subject, int[] rows, SuccessGap gap, BitSet explained) {
    long from = gap.first() == 0 ? startedAt : gap.previousSuccess();
    for (int i = gap.first(); i < gap.end(); i++) {
      from = explained.get(rows[i]) ? Math.max(from, table.scheduled(rows[i])) : from;
    }
    long length = Math.min(gap.nextSuccess(), faults.until()) - from;
    partialResolution = Math.max(partialResolution, length);
    totalResolution = subject.isAll() ? Math.max(totalResolution, length) : totalResolution;
  }

  /** Returns the outages in order of their start. */
  List<SubjectOutage> outages() {
    return outages;
  }

  /** Returns whether a row belongs to an outage. */
  boolean isInOutage(int row) {
    return inOutage.get(row);
  }

  boolean isInStartUp(int row) {
    return inStartUp.get(row);
  }

  /** Returns whether a row belongs to an outage, or to the start-up of one of its subjects. */
  boolean isUnserved(int row) {
    return inOutage.get(row) || inStartUp.get(row);
  }

  OutageResolution resolution() {
    long shortest = objective.nanos();
    return new OutageResolution(
        Math.max(shortest, totalResolution), Math.max(shortest, partialResolution));
  }
}
