package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.Counted;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationStats;
import dev.faultline.history.OperationSummary;
import dev.faultline.history.Outcome;
import dev.faultline.servicelevel.FaultTimeline;
import dev.faultline.servicelevel.LatencyObjective;
import dev.faultline.servicelevel.OperationDictionary;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.servicelevel.OperationLog;
import dev.faultline.servicelevel.Reruns;
import dev.faultline.servicelevel.ServiceLevelObjective;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.StartUp;
import dev.faultline.work.Period;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Accumulates the operation counts and latencies of a run, with or without a history. */
public final class OperationStatsAccumulator {
  private final Period period;
  private final ServiceLevels.Settings settings;
  private final OperationLog log;
  private final RejectionPeriodFinder refusals;
  private final ClassCounts classes = new ClassCounts();
  private final SortedMap<String, Long> answers = new TreeMap<>();
  private final OperationStats measured = OperationStats.empty();
  private final StartUpFilter startUp;
  private Consumer<LedgerEntry> measure = measured::add;
  private Optional<Reruns> reruns = Optional.empty();
  private LongSupplier progressBound = () -> Long.MAX_VALUE;
  private long unknown;
  private long queued;
  private long clientBusy;
  private boolean anyAnswered;

  /** Creates totals for an open loop whose operations have no subjects. */
  public OperationStatsAccumulator(Period period) {
    this(
        period,
        new ServiceLevels.Settings(
            ServiceLevelObjective.DEFAULT, period.from(), false, true, false),
        OperationDictionary.plain());
  }

  public OperationStatsAccumulator(
      Period period, ServiceLevels.Settings settings, OperationDictionary dictionary) {
    this.period = period;
    this.settings = settings;
    this.log = new OperationLog(dictionary);
    this.refusals = new RejectionPeriodFinder(period.until());
    this.startUp =
        new StartUpFilter(
            period.from(),
            LatencyObjective.shortestOutage(settings.slo().latency()),
            entry -> measure.accept(entry));
  }

  /** Adds a counter of the operations after the warm-up and the start-up. */
  void alsoMeasure(Consumer<LedgerEntry> counter) {
    measure = measure.andThen(counter);
  }

  /** Sets what simulates the same seed with fewer faults, if a figure needs it. */
  public void use(Reruns others) {
    reruns = Optional.of(others);
  }

  /** Sets what gives the time within which the system promises to make progress, in nanoseconds. */
  public void useProgressBound(LongSupplier bound) {
    progressBound = bound;
  }

  /**
   * A start-up is an outage if it takes a quarter of the run, whatever the settings explain, or
   * twice the system's own bound, which assumes a fast network.
   */
  private long longestStartUp() {
    return 2 * Math.min((period.until() - period.from()) / 8, progressBound.getAsLong());
  }

  /** Returns when an operation first succeeded, or the largest time while none has. */
  public long firstSuccess() {
    return startUp.firstSuccess();
  }

  /** Returns how many of the operations scheduled until the first success have ended. */
  public long endedEarly() {
    return startUp.endedEarly();
  }

  /** Counts an operation without labels. */
  public void add(LedgerEntry entry) {
    add(entry, entry.type() != OperationClass.NEVER_STARTED, new OperationLabels());
  }

  /**
   * Counts an operation that has ended; operations must be added in order of completion.
   *
   * @param wasSent whether it left its client's queue
   */
  public void add(LedgerEntry entry, boolean wasSent, OperationLabels labels) {
    long due = entry.operation().intended();
    if (due < period.until()) {
      classes.add(entry);
      countOutcome(entry);
      refusals.add(entry);
      log.add(entry, wasSent, labels);
      startUp.add(entry);
    }
  }

  private void countOutcome(LedgerEntry entry) {
    Operation operation = entry.operation();
    if (operation.outcome() instanceof Outcome.Ok<?> answer && entry.cutOffAfter().isEmpty()) {
      anyAnswered = true;
      if (answer.result() instanceof Counted counted) {
        answers.merge(counted.countedAs(), 1L, Long::sum);
      }
    } else if (!(operation.outcome() instanceof Outcome.Failed<?>)) {
      unknown++;
    } else if (operation.isClientBusy()) {
      clientBusy++;
    } else if (entry.cutOffAfter().isPresent()) {
      queued++;
    }
  }

  /**
   * Returns the totals of the finished run. Times are virtual nanoseconds.
   *
   * @param business the business outcomes over time, where they were counted
   */
  public OperationSummary.Breakdown breakdown(
      long end, List<FaultSpan> faults, List<Map<BusinessOutcome, Long>> business) {
    long ok = classes.of(OperationClass.SUCCEEDED) + classes.of(OperationClass.REFUSED);
    long waiting = clientBusy + queued;
    FaultTimeline timeline = new FaultTimeline(faults, Math.min(end, period.until()));
    Optional<StartUp> unmeasured = startUp.end(timeline.first(), reruns, this::longestStartUp);
    return new OperationSummary.Breakdown(
        classes,
        new OperationSummary.Outcomes(
            ok, classes.total() - ok - unknown - waiting, unknown, waiting),
        Collections.unmodifiableSortedMap(answers),
        clientBusy,
        anyAnswered,
        measured,
        business,
        new ServiceLevels(log, settings, timeline, refusals.first(), unmeasured, reruns));
  }

  /** Returns the service levels behind totals that an accumulator has made. */
  public static ServiceLevels serviceLevels(OperationSummary.Breakdown totals) {
    return (ServiceLevels) totals.source();
  }
}
