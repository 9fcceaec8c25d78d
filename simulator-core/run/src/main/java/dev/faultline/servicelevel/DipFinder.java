package dev.faultline.servicelevel;

import dev.faultline.history.Disruptions;
import dev.faultline.servicelevel.ElevatedRateFinder.Badness;
import dev.faultline.servicelevel.ElevatedRateFinder.Rule;
import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds the periods in which service was worse than in the baseline. */
record DipFinder(ServiceLevels levels) {
  /** A dip needs this much more of the load to be bad: one server in 100, but no stray error. */
  private static final double MIN_EXCESS = 0.005;

  /** An outage is not due to faults if the baseline has this share of it too. */
  private static final double SAME_OUTAGE = 0.8;

  /** Under the default objective, service is slow if this many operations in a period are. */
  private static final int MIN_SLOW = 3;

  private static final int RECENT_SUCCESSES = 100;

  List<Dip> dips() {
    List<Dip> all = new ArrayList<>();
    for (SubjectOutage outage : withoutThoseOfBaseline(levels.outages())) {
      all.add(
          new Dip(outage.from(), outage.isOver() ? outage.to() : Dip.NO_END, true, outage.lost()));
    }
    all.addAll(elevated(new Rule(this::isBad, MIN_EXCESS, 1)));
    return Dip.merged(all);
  }

  private boolean isBad(OperationTable run, int row) {
    LatencyObjective objective = levels.objective();
    return objective.isLoss(run, row)
        || (objective.isStated() && objective.isMissedBy(run.latency(row)));
  }

  /** Leaves out the outages that the same seed has without faults, as under overload. */
  private List<SubjectOutage> withoutThoseOfBaseline(List<SubjectOutage> own) {
    if (own.isEmpty()) {
      return own;
    }
    Map<OperationSubject, List<SubjectOutage>> usual =
        levels.baseline().outages().stream().collect(Collectors.groupingBy(SubjectOutage::subject));
    return own.stream()
        .filter(outage ->
            (double) overlap(outage, usual.getOrDefault(outage.subject(), List.of()))
                < SAME_OUTAGE * (double) outage.length())
        .toList();
  }

  private static long overlap(SubjectOutage outage, List<SubjectOutage> consecutive) {
    int first = BinarySearch.countWhile(consecutive, other -> other.to() <= outage.from());
    return consecutive.subList(first, consecutive.size()).stream()
        .takeWhile(other -> other.from() < outage.to())
        .mapToLong(outage::overlap)
        .sum();
  }

  /** Adds the periods that miss the default objective to dips. */
  List<Dip> withSlowdowns(List<Dip> dips, boolean includesQueueing) {
    Badness slow =
        (run, row) ->
            !run.isLost(row)
                && levels
                    .objective()
                    .isMissedBy(includesQueueing ? run.latency(row) : run.responseTime(row));
    // A closed loop sends few slow operations, because it waits for each. Hung ones matter even if
    // they are few, as when one server of many is paused.
    Badness evenIfFew =
        (run, row) ->
            slow.test(run, row)
                && (levels.isClosedLoop() || run.responseTime(row) >= Disruptions.hang(0));
    List<Dip> all = new ArrayList<>(dips);
    all.addAll(elevated(new Rule(evenIfFew, MIN_EXCESS, MIN_SLOW)));
    if (!levels.isClosedLoop()) {
      all.addAll(elevated(new Rule(slow, Disruptions.SLOW_SHARE, MIN_SLOW)));
    }
    return Dip.merged(all);
  }

  private List<Dip> elevated(Rule rule) {
    OperationTable table = levels.table();
    long usual = longestRecentLatency(table);
    int[] rows =
        IntStream.range(table.rowAt(levels.faults().first()), table.size())
            .filter(row -> !levels.outageFinder().isUnserved(row) && !isInterrupted(table, row))
            .filter(row -> !table.wasCutOff(row) || table.latency(row) > usual)
            .toArray();
    return ElevatedRateFinder.find(levels, rows, rule);
  }

  /** Returns how long the last successes took; an operation cut off sooner may only be slow. */
  private static long longestRecentLatency(OperationTable table) {
    return IntStream.iterate(table.size() - 1, row -> row >= 0, row -> row - 1)
        .filter(row -> !table.isLost(row))
        .limit(RECENT_SUCCESSES)
        .mapToLong(table::latency)
        .max()
        .orElse(0);
  }

  /** Returns whether a fault started while an operation could still have been good. */
  private boolean isInterrupted(OperationTable table, int row) {
    long next = levels.faults().startAfter(table.scheduled(row));
    return next < levels.faults().until()
        && next <= table.ended(row)
        && !levels.objective().isMissedBy(next - table.scheduled(row));
  }
}
