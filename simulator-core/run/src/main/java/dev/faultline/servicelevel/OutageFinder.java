package dev.faultline.servicelevel;

import static dev.faultline.servicelevel.OperationTable.NEVER;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds the outages of all subjects, from the coarsest to the finest. A subject has an outage of
 * its own only if those of coarser subjects do not explain it.
 */
final class OutageFinder {
  /** After this many expected arrivals without any, a subject is taken to be no longer in use. */
  private static final int MAX_MISSING_ARRIVALS = 7;

  private final OperationTable table;
  private final LatencyObjective objective;
  private final FaultTimeline faults;
  private final List<SubjectOutage> outages = new ArrayList<>();
  private final BitSet inOutage = new BitSet();
  private final BitSet inStartUp = new BitSet();
  private long totalResolution;
  private long partialResolution;

  OutageFinder(OperationTable table, LatencyObjective objective, FaultTimeline faults) {
    this.table = table;
    this.objective = objective;
    this.faults = faults;
    SubjectPartition.all(table.dictionary()).forEach(this::search);
    outages.sort(Comparator.comparingLong(SubjectOutage::from));
  }

  private void search(SubjectPartition partition) {
    int[][] rowsBySubject = partition.rows(table);
    BitSet explained = (BitSet) inOutage.clone();
    explained.or(inStartUp);
    OutageSignificance significance =
        new OutageSignificance(table, objective, faults, partition, rowsBySubject, explained);
    for (int index = 0; index < partition.size(); index++) {
      int[] rows = rowsBySubject[index];
      OperationSubject subject = partition.subject(index);
      for (SuccessGap whole :
          SuccessGap.all(table, rows, objective.shortestOutage(), faults.until())) {
        SuccessGap gap = withoutStartUp(rows, whole, subject);
        if (gap.length() > 0 && significance.isOutage(rows, gap)) {
          add(subject, rows, gap);
        } else {
          noteUnresolved(subject, rows, gap, explained);
        }
      }
    }
  }

  /** The time until a subject's first success is no outage, unless a fault prolongs it. */
  private SuccessGap withoutStartUp(int[] rows, SuccessGap gap, OperationSubject subject) {
    if (gap.first() > 0 || gap.nextSuccess() == NEVER) {
      return gap;
    }
    IntStream.range(0, gap.end())
        .map(i -> rows[i])
        .filter(row -> table.scheduled(row) < faults.first())
        .filter(
            row -> subject.isAll() || table.isLost(row) || objective.isMissedBy(table.latency(row)))
        .forEach(inStartUp::set);
    return gap.after(faults.first());
  }

  private void add(OperationSubject subject, int[] rows, SuccessGap gap) {
    double lost = 0;
    for (int i = gap.first(); i < gap.end(); i++) {
      inOutage.set(rows[i]);
      lost += table.isLost(rows[i]) ? table.weight(rows[i]) : 0;
    }
    double operations = IntStream.of(rows).mapToDouble(table::weight).sum();
    double all = (double) (table.succeeded(0, NEVER) + table.lost(0, NEVER));
    boolean isOver =
        gap.nextSuccess() < faults.until() || (!subject.isAll() && isUnused(rows, gap));
    outages.add(
        new SubjectOutage(
            subject,
            gap.from(),
            gap.to(),
            isOver,
            Math.min(1, operations / all),
            Math.round(lost)));
  }

  /** Returns whether nothing shows that a subject stayed down after its last operation. */
  private boolean isUnused(int[] rows, SuccessGap gap) {
    long last = table.scheduled(rows[gap.end() - 1]);
    double meanGap = (double) last / rows.length;
    return gap.to() < faults.until()
        && ((faults.healedAt() > last && faults.healedAt() < faults.until())
            || (double) (faults.until() - last) > MAX_MISSING_ARRIVALS * meanGap);
  }

  private void noteUnresolved(
      OperationSubject subject, int[] rows, SuccessGap gap, BitSet explained) {
    long from = gap.first() == 0 ? faults.first() : gap.previousSuccess();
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
