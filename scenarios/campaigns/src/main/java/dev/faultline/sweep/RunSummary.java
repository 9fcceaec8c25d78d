package dev.faultline.sweep;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.StoredDiagnostic;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.FaultTime;
import dev.faultline.execution.LeaderAtFault;
import dev.faultline.execution.RunDiagnosticFinder;
import dev.faultline.execution.UntestedRuns;
import dev.faultline.fault.IdleFault;
import dev.faultline.figures.Measurements;
import dev.faultline.history.Latencies;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.ErrorBudget;
import dev.faultline.metrics.OutageExtent;
import dev.faultline.reports.WorstSloGateMeasurement;
import dev.faultline.reports.problems.UncheckedProblem;
import dev.faultline.simulation.RunResult;
import dev.faultline.work.ServerLoad;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The data that a sweep keeps of a run. Times are virtual nanoseconds.
 *
 * @param isExpected whether the scenario expects the run's check status; a missed threshold always
 *     counts as expected
 * @param failed the failed checks, invariants before thresholds
 * @param why the reason for the first failure or for being undecided; empty if all checks pass
 * @param due the number of scheduled operations that count for availability
 * @param neverStarted how many of the scheduled operations never started
 * @param measured the time from the end of the warm-up and the start-up to the end of the fault
 *     phase
 * @param latency of the operations that succeeded
 * @param tail the latency of all scheduled operations at each of the {@link #PERCENTILES}; it ends
 *     before the first percentile that falls on an unsuccessful operation
 * @param outage the total outage time
 * @param longestOutage -1 for a service whose outages are not measured
 * @param servers the load of the servers; empty if no server has workers
 * @param judged the values that the gates with {@code window} or {@code during} measured
 * @param idleFaults the faults that had no effect
 * @param log what release 95fdfa03 stored in place of {@code figures} for the gate {@code log}
 * @param staleness likewise for the gate {@code staleness}
 * @param figures the system's own figures, if it has meters
 * @param problems those that no check covers, other than {@code idleFaults}
 * @param outageShare the mean share of the load that the outages affected; empty without any
 * @param errorBudget what the worst fault used of it, if that was measured
 * @param faultTimes the worst of each time that the system's family adds
 * @param diagnostics those that the result showed; the others follow from the scenario
 * @param leaders those at the faults of a stored scenario, whose faults name nodes
 * @param untested why the run has {@linkplain UntestedRuns tested nothing}, although it passed
 */
public record RunSummary(
    long seed,
    long fingerprint,
    CheckStatus standing,
    boolean isExpected,
    List<String> failed,
    String why,
    long due,
    long succeeded,
    long neverStarted,
    long measured,
    Optional<Successes> latency,
    List<Long> tail,
    long outage,
    long longestOutage,
    long messages,
    Optional<Servers> servers,
    FaultImpactSummary harm,
    List<WorstSloGateMeasurement> judged,
    List<IdleFault> idleFaults,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Object> log,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Object> staleness,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<StoredMeasurements> figures,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<UncheckedProblem> problems,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<Double> outageShare,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<ErrorBudget.Usage> errorBudget,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<FaultTime> faultTimes,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<StoredDiagnostic> diagnostics,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<LeaderAtFault> leaders,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Optional<String> untested) {

  /** The percentiles at which the latency distribution is stored. */
  public static final List<Double> PERCENTILES =
      List.of(
          10.0, 30.0, 50.0, 65.0, 80.0, 90.0, 95.0, 98.0, 99.0, 99.5, 99.8, 99.9, 99.95, 99.98,
          99.99);

  /**
   * Latency statistics of the successful operations, in virtual nanoseconds. Latency thresholds are
   * checked against these operations.
   */
  public record Successes(long mean, long p50, long p90, long p99, long p999, long max) {
    private static Successes of(Latencies all) {
      return new Successes(
          all.mean(),
          all.percentile(50),
          all.percentile(90),
          all.percentile(99),
          all.percentile(99.9),
          all.max());
    }
  }

  /**
   * The utilisation and queue lengths of the servers that model worker threads.
   *
   * @param utilisation the mean over these servers, in [0, 1]
   * @param busiest the highest utilisation of any of them
   */
  public record Servers(
      int count, double utilisation, double busiest, double meanQueue, long longestQueue) {
    private static Servers of(List<ServerLoad> each) {
      ServerLoad all = ServerLoad.together("all", each);
      double busiest = each.stream().mapToDouble(ServerLoad::utilisation).max().orElseThrow();
      return new Servers(
          each.size(), all.utilisation(), busiest, all.meanQueue(), all.longestQueue());
    }
  }

  public RunSummary {
    // The journals of earlier versions lack these.
    figures = Objects.requireNonNullElse(figures, Optional.empty());
    problems = List.copyOf(Objects.requireNonNullElse(problems, List.of()));
    judged = List.copyOf(Objects.requireNonNullElse(judged, List.of()));
    idleFaults = List.copyOf(Objects.requireNonNullElse(idleFaults, List.of()));
    outageShare = Objects.requireNonNullElse(outageShare, Optional.empty());
    errorBudget = Objects.requireNonNullElse(errorBudget, Optional.empty());
    faultTimes = List.copyOf(Objects.requireNonNullElse(faultTimes, List.of()));
    diagnostics = List.copyOf(Objects.requireNonNullElse(diagnostics, List.of()));
    leaders = List.copyOf(Objects.requireNonNullElse(leaders, List.of()));
    untested = Objects.requireNonNullElse(untested, Optional.empty());
    log = sorted(log);
    staleness = sorted(staleness);
  }

  private static Map<String, Object> sorted(@Nullable Map<String, Object> stored) {
    return stored == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(stored));
  }

  public static RunSummary of(CompletedRun run) {
    RunResult result = run.result();
    SweepRunClassifier classifier = new SweepRunClassifier(run);
    Availability availability = result.availability();
    Latencies latencies = result.traffic().latencies();
    long neverStarted = result.traffic().neverStarted();
    var outages =
        availability.outages().stream().mapToLong(it -> it.to() - it.from()).summaryStatistics();
    return new RunSummary(
        result.seed(),
        result.fingerprint(),
        classifier.standing(),
        classifier.isExpected(),
        classifier.failed(),
        classifier.why(),
        availability.due(),
        availability.succeeded(),
        neverStarted,
        Math.max(0, result.measured() - result.traffic().serviceLevels().measuredFrom()),
        Optional.of(latencies).filter(all -> all.count() > 0).map(Successes::of),
        tail(latencies, availability.due()),
        outages.getSum(),
        result.traffic().serviceLevels().measuresOutages() ? Math.max(0, outages.getMax()) : -1,
        result.messages(),
        Optional.of(result.readings().servers()).filter(all -> !all.isEmpty()).map(Servers::of),
        FaultImpactSummary.of(result.impacts(), result.readings().symptoms()),
        WorstSloGateMeasurement.of(result),
        result.computeIdleFaults(),
        Map.of(),
        Map.of(),
        StoredMeasurements.of(result),
        run.uncheckedProblems().all().stream()
            .filter(problem -> !problem.kind().equals(UncheckedProblem.IDLE_FAULTS))
            .toList(),
        Optional.of(OutageExtent.of(availability.outages(), result.traffic().serviceLevels()))
            .filter(extent -> extent.nanos() > 0)
            .map(OutageExtent::share),
        ErrorBudget.of(result.ending()).flatMap(ErrorBudget::worst),
        FaultTime.of(result),
        RunDiagnosticFinder.all(run).stream().map(StoredDiagnostic::of).toList(),
        run.scenario().isStored() ? LeaderAtFault.of(result) : List.of(),
        UntestedRuns.reason(run.scenario(), result, run.names()));
  }

  /** Returns a copy of a run that holds as undecided, because it is {@link #untested}. */
  RunSummary asUndecided(boolean expectsThat) {
    return standing != CheckStatus.HOLD
        ? this
        : new RunSummary(
            seed,
            fingerprint,
            CheckStatus.UNDECIDED,
            expectsThat,
            failed,
            untested.orElseThrow(),
            due,
            succeeded,
            neverStarted,
            measured,
            latency,
            tail,
            outage,
            longestOutage,
            messages,
            servers,
            harm,
            judged,
            idleFaults,
            log,
            staleness,
            figures,
            problems,
            outageShare,
            errorBudget,
            faultTimes,
            diagnostics,
            leaders,
            untested);
  }

  /** Returns the diagnostics. The journals of earlier versions have only the notes on figures. */
  List<Diagnostic> restoredDiagnostics() {
    return diagnostics.isEmpty()
        ? measurements().diagnostics()
        : diagnostics.stream().map(StoredDiagnostic::restore).toList();
  }

  /** Returns whether an entry of {@link #failed} names a check, rather than skipped operations. */
  public static boolean isCheck(String name) {
    return !name.equals(SweepRunClassifier.TOO_FEW_CLIENTS)
        && !name.equals(SweepRunClassifier.SATURATED);
  }

  public boolean measuresOutages() {
    return longestOutage >= 0;
  }

  /** Returns the system's own figures, curves and notes. */
  public Measurements measurements() {
    return figures.map(StoredMeasurements::restore).orElse(Measurements.NONE);
  }

  /** Returns the measurement of the gate with this {@linkplain WorstSloGateMeasurement#key key}. */
  public Optional<WorstSloGateMeasurement> judgedBy(String gate) {
    return judged.stream().filter(figure -> figure.key().equals(gate)).findFirst();
  }

  /** Returns the share of all operations that succeeded, counting those that never started. */
  double carried() {
    return (double) succeeded / due;
  }

  static List<Long> tail(Latencies succeeded, long due) {
    double duePerSuccess = (double) due / succeeded.count();
    // The allowance is for rounding: 99 successes of 100 do have a p99.
    return PERCENTILES.stream()
        .map(percent -> percent * duePerSuccess)
        .takeWhile(percent -> percent <= 100 + 1e-12)
        .map(succeeded::percentile)
        .toList();
  }

  /**
   * Returns a latency percentile over all scheduled operations. Unsuccessful ones count as
   * infinitely slow; otherwise a system would gain by dropping its slowest requests.
   *
   * @param percent one of {@link #PERCENTILES}
   */
  public double percentile(double percent) {
    int place = PERCENTILES.indexOf(percent);
    return place < tail.size() ? tail.get(place).doubleValue() : Double.POSITIVE_INFINITY;
  }
}
