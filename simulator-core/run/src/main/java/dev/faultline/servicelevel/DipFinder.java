package dev.faultline.servicelevel;

import dev.faultline.history.Disruptions;
import dev.faultline.servicelevel.ElevatedRateFinder.Badness;
import dev.faultline.servicelevel.ElevatedRateFinder.Rule;
import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the periods of degraded service, and tells which of them the baseline has too. */
final class DipFinder {
  /** A dip needs this much more of the load to be bad: one server in 100, but no stray error. */
  private static final double MIN_EXCESS = 0.005;

  /** An outage is not due to faults if the baseline has this share of it too. */
  private static final double SAME_OUTAGE = 0.8;

  /**
   * A rerun differs only in later faults, so they have prolonged an outage that is this much
   * longer.
   */
  private static final long PROLONGED = 500_000_000;

  /** Under the default objective, service is slow if this many operations in a period are. */
  private static final int MIN_SLOW = 3;

  private static final int RECENT_SUCCESSES = 100;

  private final ServiceLevels levels;
  private final Supplier<ServiceLevels> baseline;
  private final List<Dip> shared = new ArrayList<>();
  private final BacklogComparison backlog;

  /** The backlog by the default objective, if one is stated and the run ends with a queue. */
  private final Optional<BacklogComparison> belowObjective;

  private final List<Dip> growing = new ArrayList<>();
  private final List<Dip> dips;
  private final Map<Boolean, List<Dip>> withSlowdowns = new HashMap<>();

  DipFinder(ServiceLevels levels, Supplier<ServiceLevels> baseline) {
    this.levels = levels;
    this.baseline = baseline;
    this.backlog = new BacklogComparison(levels, baseline, levels.objective());
    this.belowObjective =
        levels.objective().isStated() && endsWithQueue()
            ? Optional.of(new BacklogComparison(levels, baseline, levels.objective().unstated()))
            : Optional.empty();
    List<Dip> own = new ArrayList<>();
    addOutages(own);
    List<Dip> losses = elevated(new Rule(this::isBad, MIN_EXCESS, 1));
    findGrowingBacklogs(own, losses);
    own.addAll(growing);
    own.addAll(losses);
    this.dips = Dip.merged(own).stream().map(this::countingEachLossOnce).toList();
  }

  /** The outages of several subjects can share their losses. */
  private Dip countingEachLossOnce(Dip dip) {
    long inPeriod = levels.lostWhileOpenAt(0, dip.from()) + levels.lost(dip.from(), dip.to());
    return new Dip(dip.from(), dip.to(), dip.hasOutage(), Math.min(dip.lost(), inPeriod));
  }

  /** Returns the periods in which service was worse than in the baseline. */
  List<Dip> dips() {
    return dips;
  }

  /** Returns the parts of the dips in which a backlog grew and was worked off. */
  List<Dip> growingBacklogs() {
    return Dip.merged(growing);
  }

  BacklogComparison backlog() {
    return backlog;
  }

  /** Returns the other periods, without the warm-up and the start-up. */
  List<Dip> ofBaseline() {
    List<Dip> all = new ArrayList<>(shared);
    all.addAll(bursts());
    if (all.isEmpty()) {
      return all;
    }
    long first = baseline.get().table().firstSuccess();
    boolean hasStarted = first != OperationTable.NEVER && !baseline.get().isDownAtFirst();
    long from = Math.max(levels.measuredFrom(), hasStarted ? first : 0);
    return Dip.merged(all).stream()
        .filter(dip -> dip.to() > from)
        .map(dip -> new Dip(Math.max(from, dip.from()), dip.to(), dip.hasOutage(), dip.lost()))
        .toList();
  }

  /**
   * Returns the bursts of losses that the baseline has too. A fault within one does not split it,
   * and neither do the short outages between its rare successes.
   */
  private List<Dip> bursts() {
    OperationTable table = levels.table();
    IntPredicate isExcluded = levels.outageFinder()::isInStartUp;
    List<Dip> inRun =
        BurstFinder.find(
            table,
            judgedRows(this::isBad, 0, isExcluded.or(inOutagesOfFaults()::get)),
            row -> isBad(table, row),
            Math.min(table.censoredFrom(), levels.faults().until()));
    if (inRun.isEmpty() || baseline.get() == levels) {
      return inRun;
    }
    // A fault can end the baseline's dip, as a restart ends an overload. Later losses are apart.
    return baseline.get().dipsOfBaseline().stream()
        .flatMap(usual ->
            Dip.overlapping(usual.from(), usual.to(), inRun).stream()
                .flatMap(burst -> usual.partIn(List.of(burst), 0).stream()))
        .toList();
  }

  /** Returns the rows of outages from the start of a fault on, which say nothing of the load. */
  private BitSet inOutagesOfFaults() {
    OperationTable table = levels.table();
    BitSet rows = new BitSet();
    for (SubjectOutage outage : levels.outages()) {
      long fault = levels.faults().startAfter(outage.from() - outage.margin() - 1);
      if (fault < outage.to()) {
        rows.set(table.rowAt(fault), table.rowAt(outage.to()));
      }
    }
    return rows;
  }

  private boolean isBad(OperationTable run, int row) {
    LatencyObjective objective = levels.objective();
    return objective.isLoss(run, row)
        || (objective.isStated() && objective.isMissedBy(run.latency(row)));
  }

  private void addOutages(List<Dip> own) {
    if (levels.outages().isEmpty()) {
      return;
    }
    Map<OperationSubject, List<SubjectOutage>> usual =
        baseline.get().outages().stream().collect(Collectors.groupingBy(SubjectOutage::subject));
    // Where a fault leaves a run no start-up, that is an outage, which the baseline does not
    // report.
    long startUp = baseline.get().startUpEnd();
    // Until the first fault that the baseline lacks, both runs are the same.
    FaultTimeline common = baseline.get().faults();
    long differs =
        levels.faults().startAfter(common.isEmpty() ? -1 : common.startUpTo(Long.MAX_VALUE));
    for (SubjectOutage outage : levels.outages()) {
      SubjectOutage rest = outage.to() > differs ? outage.within(differs, outage.to()) : outage;
      long inBaseline =
          overlap(rest, usual.getOrDefault(outage.subject(), List.of()))
              + Math.max(0, Math.min(startUp, rest.to()) - rest.from());
      boolean isLonger =
          (double) inBaseline < SAME_OUTAGE * (double) rest.length()
              || (!common.isEmpty() && rest.length() - inBaseline >= PROLONGED);
      (isLonger && isWorse(rest) ? own : shared)
          .add(
              new Dip(
                  outage.from(), outage.isOver() ? outage.to() : Dip.NO_END, true, outage.lost()));
    }
  }

  /** The baseline can lack an outage only because none of its faults starts in that period. */
  private boolean isWorse(SubjectOutage outage) {
    ServiceLevels usual = baseline.get();
    long from = outage.from() - outage.length();
    long to = outage.to();
    double half = (double) outage.length() / 2;
    return levels.lost(from, to) > usual.lost(from, to)
        || levels.slow(from, to) > levels.slowIn(usual, from, to)
        || waits(levels.table(), from, to, half)
            > waits(usual.table(), from, to, SAME_OUTAGE * half)
        || longestWait(levels.table(), from, to) > longestWait(usual.table(), from, to) + half
        || levels.succeeded(from, to) < usual.succeeded(from, to);
  }

  private static double longestWait(OperationTable run, long from, long to) {
    return IntStream.range(run.rowAt(from), run.rowAt(to))
        .mapToDouble(run::latency)
        .max()
        .orElse(0);
  }

  private static long waits(OperationTable run, long from, long to, double atLeast) {
    return run.count(from, to, row -> (double) run.latency(row) >= atLeast);
  }

  private void findGrowingBacklogs(List<Dip> ownOutages, List<Dip> losses) {
    List<Dip> outages = Dip.merged(Stream.concat(ownOutages.stream(), shared.stream()).toList());
    for (Backlog.Growth growth : backlog.growths(outages, Dip.merged(losses))) {
      (backlog.exceedsBaseline(growth) ? growing : shared).add(growth.dip());
    }
    // A queue that still grows at the end would miss any objective in a longer run.
    belowObjective.ifPresent(queue ->
        queue.growths(outages, Dip.merged(losses)).stream()
            .filter(queue::growsToTheEnd)
            .forEach(
                growth -> (queue.exceedsBaseline(growth) ? growing : shared).add(growth.dip())));
  }

  /**
   * Returns whether the run ends with waits that a stated objective allows, but that have risen.
   */
  boolean endsWithRisingWaits() {
    long last = levels.faults().startUpTo(levels.faults().until());
    long first = Math.min(levels.faults().first(), last);
    return belowObjective
        .filter(queue -> queue.endsLongerThanAt(first) || queue.endsLongerThanAt(last))
        .isPresent();
  }

  /** Includes a backlog that the baseline has too. */
  boolean endsInGrowingBacklog() {
    return Stream.concat(growing.stream(), shared.stream())
        .anyMatch(dip -> !dip.hasOutage() && dip.to() == Dip.NO_END);
  }

  /** Needs no baseline, unlike the default objective. */
  private boolean endsWithQueue() {
    OperationTable table = levels.table();
    long until = levels.faults().until();
    return table.count(
            0,
            until - LatencyObjective.MIN_DEFAULT,
            row -> table.ended(row) >= until || table.wasCutOff(row))
        >= Backlog.MIN_SIZE;
  }

  private static long overlap(SubjectOutage outage, List<SubjectOutage> consecutive) {
    return BinarySearch.overlapping(
            outage.from(), outage.to(), consecutive, SubjectOutage::from, SubjectOutage::to)
        .stream()
        .mapToLong(outage::overlap)
        .sum();
  }

  /** Adds the periods that miss the default objective to the dips. */
  List<Dip> withSlowdowns(boolean includesQueueing) {
    return withSlowdowns.computeIfAbsent(includesQueueing, this::addSlowdowns);
  }

  private List<Dip> addSlowdowns(boolean includesQueueing) {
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
    int[] rows =
        judgedRows(rule.badness(), levels.faults().first(), levels.outageFinder()::isUnserved);
    return ElevatedRateFinder.find(levels, () -> rateOfBaseline(rule.badness()), rows, rule);
  }

  private BaselineRate rateOfBaseline(Badness badness) {
    BaselineRate rate = rate(baseline.get().table(), badness);
    return baseline.get() == levels.baseline()
        ? rate
        : rate.ofRerun(rate(levels.baseline().table(), badness), baseline.get().faults());
  }

  private static BaselineRate rate(OperationTable run, Badness badness) {
    return BaselineRate.of(run, row -> badness.test(run, row));
  }

  /** Returns the rows from a time on that are known to be bad, or to be good. */
  private int[] judgedRows(Badness badness, long from, IntPredicate isExcluded) {
    OperationTable table = levels.table();
    long usual = longestRecentLatency(table);
    IntPredicate isInProgress =
        row ->
            table.wasCutOff(row)
                && (table.latency(row) <= usual || !levels.objective().isLoss(table, row));
    int censored = firstCensored(table, isInProgress);
    return IntStream.range(table.rowAt(from), table.size())
        .filter(
            row -> !isExcluded.test(row) && !isInterrupted(table, row) && !isInProgress.test(row))
        .filter(row -> badness.test(table, row) || (row < censored && !table.isLost(row)))
        .toArray();
  }

  /**
   * Returns the first of the last operations whose fate the end of the fault phase hid. The quick
   * successes among them alone are no recovery.
   */
  private int firstCensored(OperationTable table, IntPredicate isInProgress) {
    long until = levels.faults().until();
    int first = table.rowAt(until - Disruptions.hang(0));
    int missing = Math.max(first, table.rowAt(table.censoredFrom()));
    return IntStream.range(first, missing)
        .filter(row -> isInProgress.test(row) || (table.ended(row) >= until && levels.isSlow(row)))
        .findFirst()
        .orElse(missing);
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
