package dev.faultline.servicelevel;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.BlockedTime;
import dev.faultline.history.Disruptions;
import dev.faultline.history.FaultObservations;
import dev.faultline.history.Latencies;
import dev.faultline.history.OperationSummary;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.Lazy;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * What the clients of one run experienced. Each part is computed on first use; like the rest of a
 * run, that is not thread-safe. Periods select operations by their scheduled time.
 */
public final class ServiceLevels implements Supplier<Disruptions> {
  /** Fewer losses before the first success may be a start-up in a run too short to show one. */
  private static final int MIN_LOSSES_AT_FIRST = 20;

  private final Settings settings;
  private final FaultTimeline faults;
  private final Optional<OperationSummary.Span> onlyRefusals;
  private final Optional<StartUp> startUp;
  private final LatencyObjective objective;
  private final Lazy<OperationTable> table;
  private final Optional<Reruns> reruns;
  private final Lazy<ServiceLevels> baseline;
  private final Lazy<OutageFinder> outages = new Lazy<>(this::findOutages);
  private final Lazy<List<OperationSummary.Span>> outageSpans = new Lazy<>(this::mergeOutages);
  private final Lazy<DipFinder> dips = new Lazy<>(() -> new DipFinder(this, this::baseline));
  private final Lazy<List<Dip>> dipsOfBaseline = new Lazy<>(() -> dips.get().ofBaseline());
  private final Map<ServiceLevels, DipFinder> dipsByRerun = new HashMap<>();
  private final Lazy<List<String>> clientRegions = new Lazy<>(this::findClientRegions);
  private final Lazy<BlockedTime> blocked = new Lazy<>(() -> BlockedClients.timeOf(this));
  private final Lazy<Disruptions> disruptions =
      new Lazy<>(() -> new DisruptionsBuilder(this, table()).build());
  private List<FaultObservations.Suspicion> suspicions = List.of();
  private FaultObservations.Counts duplicates = new FaultObservations.Counts(new TreeMap<>());
  private boolean hasBaseline;
  private boolean omitsReruns;

  /**
   * How a run is judged.
   *
   * @param measuresOutages false for a service whose operations are too long to show outages
   * @param hasLossyNetwork whether messages are lost at random even without faults
   */
  public record Settings(
      ServiceLevelObjective slo,
      long warmUp,
      boolean isClosedLoop,
      boolean measuresOutages,
      boolean hasLossyNetwork) {}

  /**
   * Creates the service levels of a finished run.
   *
   * @param reruns empty if the run cannot be repeated, so that it is its own baseline
   */
  public ServiceLevels(
      OperationLog log,
      Settings settings,
      FaultTimeline faults,
      Optional<OperationSummary.Span> onlyRefusals,
      Optional<StartUp> startUp,
      Optional<Reruns> reruns) {
    this.settings = settings;
    this.faults = faults;
    this.onlyRefusals = onlyRefusals;
    this.startUp = startUp;
    this.table = new Lazy<>(() -> log.sorted(faults.faults()));
    this.reruns = reruns;
    this.baseline =
        new Lazy<>(() -> {
          hasBaseline = true;
          return faults.isEmpty() || omitsReruns
              ? this
              : reruns.map(Reruns::withoutFaults).orElse(this);
        });
    this.objective =
        new LatencyObjective(settings.slo().latency(), () -> baseline().table(), settings.warmUp());
  }

  private ServiceLevels(ServiceLevels run, FaultTimeline faults) {
    this.settings = run.settings;
    this.faults = faults;
    this.onlyRefusals = run.onlyRefusals;
    this.startUp = run.startUp;
    this.table = run.table;
    this.reruns = run.reruns;
    this.baseline = run.baseline;
    this.objective = run.objective;
    this.hasBaseline = run.hasBaseline;
    this.omitsReruns = run.omitsReruns;
  }

  /** Returns the same operations, judged as if the faults with these ids had not happened. */
  public ServiceLevels ignoring(Set<String> ids) {
    return faults.faults().stream().anyMatch(fault -> ids.contains(fault.id()))
        ? new ServiceLevels(this, faults.without(ids))
        : this;
  }

  OperationTable table() {
    return table.get();
  }

  /** Returns the service levels of the same seed without faults; the first call simulates it. */
  public ServiceLevels baseline() {
    return baseline.get();
  }

  /**
   * Makes the run its own baseline, unless that has been simulated already. The effects of its
   * faults are then unknown.
   */
  public void omitReruns() {
    omitsReruns |= !hasBaseline;
  }

  public boolean omitsReruns() {
    return omitsReruns;
  }

  /** Simulates the same seed with only the faults injected before one, if that is possible. */
  public Optional<ServiceLevels> withFaultsBefore(FaultSpan fault) {
    return reruns.flatMap(all -> all.withFaultsBefore(fault, baseline()));
  }

  /** Like {@link #withFaultsBefore}, but returns the writes that the whole run loses. */
  public OptionalLong writesLostWithFaultsBefore(FaultSpan fault) {
    return reruns.map(all -> all.writesLostWithFaultsBefore(fault)).orElse(OptionalLong.empty());
  }

  /** Sets the requests that took effect twice in a rerun, which has no other readings. */
  public void useDuplicates(FaultObservations.Counts counts) {
    duplicates = counts;
  }

  /** Sets the suspicions that nodes reported in a rerun. */
  public void useSuspicions(List<FaultObservations.Suspicion> reported) {
    suspicions = List.copyOf(reported);
  }

  public List<FaultObservations.Suspicion> suspicions() {
    return suspicions;
  }

  public FaultObservations.Counts duplicates() {
    return duplicates;
  }

  /** Returns the start-up, if the run has one that outlasts its warm-up. */
  public Optional<StartUp> startUp() {
    return startUp.filter(phase -> !phase.isOutage() && phase.until() > settings.warmUp());
  }

  /** Returns the start-up if it took too long to be left out of the figures. */
  public Optional<StartUp> startUpAsOutage() {
    return startUp.filter(StartUp::isOutage);
  }

  /** Returns the end of the start-up, even if it is in the warm-up; 0 without one. */
  public long startUpEnd() {
    return startUp.filter(phase -> !phase.isOutage()).map(StartUp::until).orElse(0L);
  }

  /** Returns the end of the warm-up and the start-up, from which the clients' figures count. */
  public long measuredFrom() {
    return Math.max(startUpEnd(), settings.warmUp());
  }

  public ServiceLevelObjective slo() {
    return settings.slo();
  }

  public FaultTimeline faults() {
    return faults;
  }

  public LatencyObjective objective() {
    return objective;
  }

  /**
   * Returns whether outages, recovery times and a default objective are defined for the service.
   */
  public boolean measuresOutages() {
    return settings.measuresOutages();
  }

  public boolean isClosedLoop() {
    return settings.isClosedLoop();
  }

  /**
   * Returns whether the system has dips of its own: its network loses messages, or its baseline has
   * an outage after the start-up.
   */
  public boolean isNoisy() {
    return hasLossyNetwork()
        || !baseline().outages(baseline().startUpEnd(), Long.MAX_VALUE).isEmpty();
  }

  boolean hasLossyNetwork() {
    return settings.hasLossyNetwork();
  }

  /** Returns whether the run had so many operations that these figures come from a sample. */
  public boolean isSample() {
    return table().isSample();
  }

  /** Returns whether some subjects were grouped, because there were too many of their kind. */
  public boolean groupsSubjects() {
    return table().dictionary().groupsSubjects();
  }

  /** Returns the first long period in which operations were refused and none succeeded. */
  public Optional<OperationSummary.Span> onlyRefusals() {
    return onlyRefusals;
  }

  public long succeeded(long from, long to) {
    return table().succeeded(from, to);
  }

  public long lost(long from, long to) {
    return table().lost(from, to);
  }

  /** Counts the operations of a period that another run of the seed lost too. */
  public long lostInBoth(ServiceLevels other, long from, long to) {
    return table().lostInBoth(other.table(), from, to);
  }

  /** Counts the successes that missed the latency objective. */
  public long slow(long from, long to) {
    return slowIn(this, from, to);
  }

  /** Counts the successes of a run, such as the baseline, that missed the objective of this one. */
  public long slowIn(ServiceLevels run, long from, long to) {
    OperationTable all = run.table();
    return all.count(from, to, row -> isSlow(all, row));
  }

  boolean isSlow(int row) {
    return isSlow(table(), row);
  }

  private boolean isSlow(OperationTable all, int row) {
    return !all.isLost(row)
        && (measuresOutages() || objective.isStated())
        && objective.isMissedBy(all.latency(row));
  }

  /** Counts the lost operations that were scheduled from {@code since} on and open at a time. */
  public long lostWhileOpenAt(long since, long time) {
    return table().lostWhileOpenAt(since, time, row -> true);
  }

  /**
   * Returns whether no operation probed the system in a period: none was scheduled, and none
   * succeeded late. A closed loop is never idle, because its clients are then waiting.
   */
  public boolean isIdle(long from, long to) {
    OperationTable all = table();
    return !settings.isClosedLoop()
        && IntStream.range(all.firstOpenAt(from), all.rowAt(to))
            .allMatch(
                row -> all.scheduled(row) < from && (all.isLost(row) || all.ended(row) < from));
  }

  /**
   * Returns whether an operation scheduled from {@code since} on was open at a time, and ended
   * late.
   */
  public boolean hasLateOperationAt(long since, long time) {
    OperationTable all = table();
    return IntStream.range(Math.max(all.rowAt(since), all.firstOpenAt(time)), all.rowAt(time))
        .anyMatch(row -> all.ended(row) > time && objective.isMissedBy(all.latency(row)));
  }

  /**
   * Counts the successes of a period that still waited in an outage or a growing backlog when the
   * load ended.
   *
   * @param kind the name of the only kind of operation that counts
   */
  public long succeededOnlyInRecovery(OperationSummary.Span span, Optional<String> kind) {
    OperationTable all = table();
    long until = faults.until();
    IntPredicate waited = row -> !all.isLost(row) && all.ended(row) >= until;
    IntPredicate counts = waited.and(row -> all.isOfKind(row, kind));
    // Finding outages may take a second run, which most runs must not need.
    if (!measuresOutages()
        || all.count(
                span.from(),
                span.to(),
                counts.and(row -> all.latency(row) >= objective.shortestOutage()))
            == 0) {
      return 0;
    }
    if (outages().stream().anyMatch(outage -> !outage.isOver())) {
      return all.count(span.from(), span.to(), counts.and(outageFinder()::isUnserved));
    }
    long queuedUntil = until - LatencyObjective.MIN_DEFAULT;
    return all.count(0, queuedUntil, waited) >= Backlog.MIN_SIZE
            && dips.get().endsInGrowingBacklog()
        ? all.count(span.from(), Math.min(span.to(), queuedUntil), counts)
        : 0;
  }

  /** Returns whether there were operations, and all of them only read. */
  public boolean hasOnlyReads() {
    OperationTable all = table();
    return all.size() > 0 && IntStream.range(0, all.size()).allMatch(all::readsOnly);
  }

  /** Returns whether a success that was in progress in a period took longer than a time. */
  public boolean hasSuccessSlowerThan(long nanos, long from, long to) {
    OperationTable all = table();
    return IntStream.range(all.firstOpenAt(from), all.rowAt(to))
        .anyMatch(row -> !all.isLost(row) && all.ended(row) >= from && all.latency(row) > nanos);
  }

  /**
   * Returns whether the run ends with waits that a stated objective allows, but that have risen.
   */
  public boolean endsWithRisingWaits() {
    return measuresOutages() && dips.get().endsWithRisingWaits();
  }

  /** Returns whether more operations than usual were already slow at a time, and still open. */
  public boolean hasBacklogAt(long time) {
    return measuresOutages() && dips.get().backlog().isAboveUsualAt(time);
  }

  /**
   * Returns when service is normal again after a time: with the first good operation once the
   * backlog is worked off, or at the end of a dip or slowdown that includes it. That is {@link
   * Dip#NO_END} without one.
   */
  public long normalFrom(long time) {
    OperationTable all = table();
    return IntStream.range(all.rowAt(dips.get().backlog().drainedFrom(time)), all.size())
        .filter(row -> !all.isLost(row) && !isSlow(row))
        .mapToLong(all::scheduled)
        .map(good ->
            Dip.at(good, dipsAndSlowdowns(Optional.empty(), true)).map(Dip::to).orElse(good))
        .findFirst()
        .orElse(Dip.NO_END);
  }

  /** Returns when the first of the operations scheduled from a time on succeeded, if one did. */
  public Optional<Long> firstSuccessFrom(long time) {
    OperationTable all = table();
    long first = OperationTable.NEVER;
    for (int row = all.rowAt(time); row < all.size() && all.scheduled(row) < first; row++) {
      first = all.isLost(row) ? first : Math.min(first, all.ended(row));
    }
    return first == OperationTable.NEVER ? Optional.empty() : Optional.of(first);
  }

  /** Returns whether the only losses were cut off by the end of the run before they were slow. */
  public boolean losesOnlyOperationsInProgress() {
    OperationTable all = table();
    return faults.first() <= all.firstSuccess()
        && all.firstSuccess() < faults.until()
        && all.lost(0, Long.MAX_VALUE) > 0
        && IntStream.range(0, all.size()).noneMatch(row -> objective.isLoss(all, row));
  }

  /** Returns why the operations of a period were lost, the most frequent reason first. */
  public List<FailureReason.Count> failures(long from, long to) {
    OperationTable all = table();
    Map<FailureReason, Double> counts = new LinkedHashMap<>();
    IntStream.range(all.rowAt(from), all.rowAt(to))
        .filter(all::isLost)
        .forEach(row -> counts.merge(all.loss(row).reason(), all.weight(row), Double::sum));
    return counts.entrySet().stream()
        .map(each -> new FailureReason.Count(each.getKey(), Math.round(each.getValue())))
        .sorted(Comparator.comparingLong(count -> -count.operations()))
        .toList();
  }

  /** Returns whether the first operations are all lost or held up, and no start-up excuses them. */
  boolean isDownAtFirst() {
    OperationTable all = table();
    return startUp
        .map(StartUp::isOutage)
        .orElseGet(() ->
            all.size() >= MIN_LOSSES_AT_FIRST
                && IntStream.range(0, MIN_LOSSES_AT_FIRST).allMatch(all::isLost));
  }

  private OutageFinder findOutages() {
    long startedAt = isDownAtFirst() ? 0 : Math.max(faults.first(), startUpEnd());
    return new OutageFinder(table(), objective, faults, startedAt, settings.isClosedLoop());
  }

  OutageFinder outageFinder() {
    return outages.get();
  }

  /** Returns the outages of all subjects in order of their start, those of the warm-up included. */
  public List<SubjectOutage> outages() {
    return measuresOutages() ? outages.get().outages() : List.of();
  }

  /** Returns the parts of the outages that lie in a period. */
  public List<SubjectOutage> outages(long from, long to) {
    List<OperationSummary.Span> spans = outageSpans();
    int first = BinarySearch.countWhile(spans, span -> span.to() <= from);
    long earliest = first < spans.size() ? spans.get(first).from() : to;
    return BinarySearch.since(earliest, outages(), SubjectOutage::from).stream()
        .takeWhile(outage -> outage.from() < to)
        .filter(outage -> outage.to() > from)
        .map(outage -> outage.within(from, to))
        .toList();
  }

  /** Returns the periods in which any subject had an outage, in order and without overlap. */
  public List<OperationSummary.Span> outageSpans() {
    return outageSpans.get();
  }

  private List<OperationSummary.Span> mergeOutages() {
    List<Dip> all =
        outages().stream().map(each -> new Dip(each.from(), each.to(), true, 0)).toList();
    return Dip.merged(all).stream()
        .map(dip -> new OperationSummary.Span(dip.from(), dip.to()))
        .toList();
  }

  /** Returns the longest outage that may have gone unreported; empty if none are measured. */
  public Optional<OutageResolution> resolution() {
    return measuresOutages() ? Optional.of(outages.get().resolution()) : Optional.empty();
  }

  /**
   * Returns the outages, and the periods after the first fault with more losses than the baseline,
   * or with a growing backlog. Slow successes count like losses if the scenario states the latency
   * objective.
   */
  public List<Dip> dips() {
    return measuresOutages() ? dips.get().dips() : List.of();
  }

  /** Returns the parts of the {@link #dips()} in which a backlog grew and was worked off. */
  public List<Dip> growingBacklogs() {
    return measuresOutages() ? dips.get().growingBacklogs() : List.of();
  }

  /** Returns the dips that the run has without its faults too, as after a spike of load. */
  public List<Dip> dipsOfBaseline() {
    return measuresOutages() ? dipsOfBaseline.get() : List.of();
  }

  /** Like {@link #dips()}, but compares with a rerun if there is one, instead of the baseline. */
  public List<Dip> dips(Optional<ServiceLevels> rerun) {
    return measuresOutages() ? dipFinder(rerun).dips() : List.of();
  }

  /**
   * Returns the {@link #dips(Optional)} together with the periods that miss a default objective.
   *
   * @param includesQueueing whether the wait for a busy client counts
   */
  public List<Dip> dipsAndSlowdowns(Optional<ServiceLevels> rerun, boolean includesQueueing) {
    return !measuresOutages() || objective.isStated()
        ? dips(rerun)
        : dipFinder(rerun).withSlowdowns(includesQueueing);
  }

  private DipFinder dipFinder(Optional<ServiceLevels> rerun) {
    return rerun
        .map(other -> dipsByRerun.computeIfAbsent(other, any -> new DipFinder(this, () -> other)))
        .orElseGet(dips);
  }

  /** Returns the time in which the clients of a closed loop waited for a bad operation. */
  public BlockedTime blockedTime() {
    return blocked.get();
  }

  /** Returns the regions of the clients in alphabetical order; none unless there are several. */
  public List<String> clientRegions() {
    return clientRegions.get();
  }

  /** Returns the latencies of the successes that the clients of a region scheduled in a period. */
  public Latencies latencies(String region, long from, long to) {
    OperationTable table = table();
    Latencies latencies = Latencies.fine();
    IntStream.range(table.rowAt(from), table.rowAt(to))
        .filter(row -> !table.isLost(row) && region.equals(table.clientRegion(row)))
        .forEach(row -> latencies.add(table.latency(row)));
    return latencies;
  }

  private List<String> findClientRegions() {
    List<String> regions =
        table().dictionary().attributes().stream()
            .map(operation -> operation.client().region())
            .filter(region -> !region.isEmpty())
            .distinct()
            .sorted()
            .toList();
    return regions.size() > 1 ? regions : List.of();
  }

  /** Returns the same facts in their stable form. */
  @Override
  public Disruptions get() {
    return disruptions.get();
  }

  /** Returns the times of at least this length without a success, whatever their operations. */
  public List<OperationSummary.Span> gapsBetweenSuccesses(long shortest) {
    int[] rows = IntStream.range(0, table().size()).toArray();
    return SuccessGap.all(
            table(), rows, shortest, row -> table().latency(row) < shortest, 0, faults.until())
        .stream()
        .filter(gap -> gap.length() >= shortest)
        .map(gap -> new OperationSummary.Span(gap.from(), gap.to()))
        .toList();
  }
}
