package dev.faultline.simulation;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.IdleFault;
import dev.faultline.figures.Measurements;
import dev.faultline.history.GaugeSeries;
import dev.faultline.history.LeaderSpan;
import dev.faultline.history.Operation;
import dev.faultline.history.RunMeasurements;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.ClientLoad;
import dev.faultline.metrics.ClientStatistics;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.FaultImpactAnalysis;
import dev.faultline.metrics.GaugeSummary;
import dev.faultline.metrics.ImpactReport;
import dev.faultline.metrics.Latency;
import dev.faultline.workload.PlannedOperation;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apiguardian.api.API;

/**
 * The result of a run. The terminal, files and charts all take latency, availability and outages
 * from here, so they agree. Create instances with {@link #builder}.
 *
 * @param seed its seed
 * @param verdict the most severe verdict of all checks
 * @param violations the violations, in order of discovery
 * @param checks every check, by name
 * @param undecided the reasons why the run as a whole is undecided, one sentence each
 * @param history every operation, by invocation, and then those that were still queued when the
 *     load ended; none where they were only counted
 * @param faults the injected faults and their times, in order
 * @param fingerprint a hash over every event, fact and operation
 * @param duration length of the fault phase, virtual nanoseconds
 * @param end when the run ended, recovery included, virtual nanoseconds
 * @param events handler invocations and other numbered steps
 * @param messages messages sent in the fault phase
 * @param syncs disk syncs completed
 * @param actions the faults as injected, with concrete targets, for replay
 * @param operations the operations as scheduled, for replay; none if they were only counted
 * @param idleCandidates the faults that seem to have done nothing; see {@link #computeIdleFaults}
 * @param leaders who led when, in order of time; empty where the system has no leaders
 * @param levels the gauges that nodes reported, by name
 * @param readings the measurements taken during the run
 */
@API(status = API.Status.STABLE)
public record RunResult(
    long seed,
    Verdict verdict,
    List<Violation> violations,
    List<CheckResult> checks,
    List<String> undecided,
    List<Operation> history,
    List<FaultSpan> faults,
    long fingerprint,
    long duration,
    long end,
    long events,
    long messages,
    long syncs,
    List<FaultAction> actions,
    List<PlannedOperation> operations,
    List<IdleFault> idleCandidates,
    List<LeaderSpan> leaders,
    List<GaugeSeries> levels,
    RunMeasurements readings,
    RunNotes notes) {
  /** The reason in {@code undecided} for a run with a workload but no successful operation. */
  public static final String NOTHING_SUCCEEDED = "no operation succeeded";

  /** Returns the elapsed part of the fault phase, in virtual nanoseconds. */
  public long measured() {
    return Math.min(duration, end);
  }

  /** Returns whether {@link #history} and {@link #operations} were kept, not just counted. */
  public boolean hasHistory() {
    return readings.tally().isEmpty();
  }

  /** Returns whether the run stopped during its warm-up, before anything was measured. */
  public boolean endedInWarmUp() {
    return measured() < readings.period().from();
  }

  /** Returns whether any operation ended, with or without a history. */
  public boolean hasOperations() {
    return !history.isEmpty() || traffic().outcomes().total() > 0;
  }

  /** Returns the client-side statistics, with or without a history. */
  public ClientStatistics traffic() {
    return ClientStatistics.of(history, readings, measured(), duration);
  }

  /** Returns the availability and outages of the fault phase after its warm-up. */
  public Availability availability() {
    return traffic().availability();
  }

  /** Returns the latency of the fault phase after its warm-up; empty if no operation succeeded. */
  public Optional<Latency> latency() {
    return traffic().latency();
  }

  /**
   * Computes the faults of the scenario that did nothing, which can take a second simulation. A
   * fault on a service that nobody calls is one of them unless clients noticed it, as when its pods
   * take room from others.
   */
  public List<IdleFault> computeIdleFaults() {
    return idleCandidates.stream()
        .filter(idle ->
            faults.stream()
                .noneMatch(fault ->
                    idle.includes(fault)
                        && fault.hasActed()
                        && FaultImpactAnalysis.affectedClients(fault, ending())))
        .toList();
  }

  /** Computes the impact of each fault that had an effect, in order. */
  public List<FaultImpact> impacts() {
    return FaultImpact.of(ending());
  }

  /** Computes the {@link #impacts}, and the drops in goodput that no fault explains. */
  public ImpactReport impactReport() {
    return ImpactReport.of(ending());
  }

  /** Returns what the system's own collectors measured. */
  public Measurements measurements() {
    return readings.measurements();
  }

  /** Returns the run as its checks saw it. */
  @API(status = API.Status.INTERNAL)
  public Ending ending() {
    return new Ending(history, measured(), end, messages, syncs, levels, readings, faults);
  }

  /** Returns a copy of a pass that is undecided for these reasons. */
  @API(status = API.Status.INTERNAL)
  public RunResult asUndecided(List<String> reasons) {
    return toBuilder(Verdict.UNDECIDED).findings(violations, checks, reasons).build();
  }

  /** Returns a copy whose diagnosis has no secrets. */
  @API(status = API.Status.INTERNAL)
  public RunResult redacted(UnaryOperator<String> redaction) {
    return toBuilder(verdict)
        .notes(notes.withDiagnosis(redaction.apply(notes.diagnosis())))
        .build();
  }

  private Builder toBuilder(Verdict other) {
    return builder(seed, other, ending())
        .findings(violations, checks, undecided)
        .duration(duration)
        .events(events, fingerprint)
        .recording(actions, operations)
        .idleFaults(idleCandidates)
        .leaders(leaders)
        .notes(notes);
  }

  /** Returns the maximum of a gauge and its longest time above zero. */
  public GaugeSummary summary(GaugeSeries level) {
    return GaugeSummary.of(level, measured(), end);
  }

  /** Returns how many operations never started because their client was busy with successes. */
  public long clientBusy() {
    return traffic().clientBusy();
  }

  /** Estimates from the history whether the clients kept up with the load of the fault phase. */
  public ClientLoad clientLoad() {
    return hasHistory()
        ? ClientLoad.of(operations, history, measured(), readings)
        : ClientLoad.withoutEstimate(0, 0, clientBusy());
  }

  /** Starts a result with the history, faults, counts and measurements of a finished run. */
  public static Builder builder(long seed, Verdict verdict, Ending ending) {
    return new Builder(seed, verdict, ending);
  }

  /** Builds a {@link RunResult}; lists that are not set are empty. */
  public static final class Builder {
    private final long seed;
    private final Verdict verdict;
    private final Ending ending;
    private List<Violation> violations = List.of();
    private List<CheckResult> checks = List.of();
    private List<String> undecided = List.of();
    private long duration;
    private long events;
    private long fingerprint;
    private List<FaultAction> actions = List.of();
    private List<PlannedOperation> operations = List.of();
    private List<IdleFault> idleFaults = List.of();
    private List<LeaderSpan> leaders = List.of();
    private RunNotes notes = RunNotes.NONE;

    private Builder(long seed, Verdict verdict, Ending ending) {
      this.seed = seed;
      this.verdict = verdict;
      this.ending = ending;
      this.duration = ending.duration();
    }

    /** Sets the violations, the results of all checks and the reasons for an undecided run. */
    public Builder findings(
        List<Violation> violations, List<CheckResult> checks, List<String> undecided) {
      this.violations = List.copyOf(violations);
      this.checks = List.copyOf(checks);
      this.undecided = List.copyOf(undecided);
      return this;
    }

    /** Sets the planned length of the fault phase; the default is its elapsed length. */
    public Builder duration(long nanos) {
      this.duration = nanos;
      return this;
    }

    /** Sets the number of events and their fingerprint; both are 0 by default. */
    public Builder events(long events, long fingerprint) {
      this.events = events;
      this.fingerprint = fingerprint;
      return this;
    }

    /** Sets the faults and operations that replay the run. */
    public Builder recording(List<FaultAction> actions, List<PlannedOperation> operations) {
      this.actions = List.copyOf(actions);
      this.operations = List.copyOf(operations);
      return this;
    }

    /** Sets the faults of the scenario that had no effect. */
    public Builder idleFaults(List<IdleFault> idleFaults) {
      this.idleFaults = List.copyOf(idleFaults);
      return this;
    }

    /** Sets the periods of leadership. */
    public Builder leaders(List<LeaderSpan> leaders) {
      this.leaders = List.copyOf(leaders);
      return this;
    }

    /** Sets what explains the verdict. */
    public Builder notes(RunNotes notes) {
      this.notes = notes;
      return this;
    }

    /** Returns the result. */
    public RunResult build() {
      return new RunResult(
          seed,
          verdict,
          violations,
          checks,
          undecided,
          ending.history(),
          ending.faults(),
          fingerprint,
          duration,
          ending.end(),
          events,
          ending.messages(),
          ending.syncs(),
          actions,
          operations,
          idleFaults,
          leaders,
          ending.levels(),
          ending.readings(),
          notes);
    }
  }
}
