package dev.faultline.simulation;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.IdleFault;
import dev.faultline.history.LeaderSpan;
import dev.faultline.history.LevelCurve;
import dev.faultline.history.Operation;
import dev.faultline.history.Readings;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.ClientLoad;
import dev.faultline.metrics.FaultImpact;
import dev.faultline.metrics.Latency;
import dev.faultline.metrics.LevelSummary;
import dev.faultline.metrics.Traffic;
import dev.faultline.metrics.UnexplainedLoss;
import dev.faultline.workload.PlannedOperation;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * What came of a run. Everybody who tells of latency, availability or outages asks here, so that
 * terminal, files and charts agree.
 *
 * @param seed its seed
 * @param verdict the gravest of all checks
 * @param violations the broken rules, in order of discovery
 * @param checks every check, by name
 * @param undecided why the run as a whole decided nothing, one sentence each
 * @param history every operation, by invocation, and then those that were still queued when the
 *     load ended; none where they were only counted
 * @param faults what went wrong and when, in order
 * @param fingerprint a hash over every event, fact and operation
 * @param duration length of the fault phase, virtual nanoseconds
 * @param end when the run ended, recovery included, virtual nanoseconds
 * @param events handler invocations and other numbered steps
 * @param messages messages sent
 * @param syncs disk syncs completed
 * @param actions the faults as they were carried out, with concrete targets: a replay's list
 * @param operations the operations as they were due: a replay's list; none where they were only
 *     counted
 * @param idleFaults the faults of the scenario that did nothing; none for a run that was cut short
 * @param leaders who led when, in order of time; empty where the system has no leaders
 * @param levels the levels that nodes reported, by name
 * @param readings what was measured on the way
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
    List<IdleFault> idleFaults,
    List<LeaderSpan> leaders,
    List<LevelCurve> levels,
    Readings readings) {
  /** Among the reasons of {@code undecided}: clients wanted something, and nothing succeeded. */
  public static final String NOTHING_SUCCEEDED = "no operation succeeded";

  /** A result without readings. */
  public RunResult(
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
      List<IdleFault> idleFaults,
      List<LeaderSpan> leaders,
      List<LevelCurve> levels) {
    this(
        seed,
        verdict,
        violations,
        checks,
        undecided,
        history,
        faults,
        fingerprint,
        duration,
        end,
        events,
        messages,
        syncs,
        actions,
        operations,
        idleFaults,
        leaders,
        levels,
        Readings.NONE);
  }

  /** A result without levels. */
  public RunResult(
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
      List<IdleFault> idleFaults,
      List<LeaderSpan> leaders) {
    this(
        seed,
        verdict,
        violations,
        checks,
        undecided,
        history,
        faults,
        fingerprint,
        duration,
        end,
        events,
        messages,
        syncs,
        actions,
        operations,
        idleFaults,
        leaders,
        List.of());
  }

  /** A result without idle faults, leaders and levels. */
  public RunResult(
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
      List<PlannedOperation> operations) {
    this(
        seed,
        verdict,
        violations,
        checks,
        undecided,
        history,
        faults,
        fingerprint,
        duration,
        end,
        events,
        messages,
        syncs,
        actions,
        operations,
        List.of(),
        List.of());
  }

  /** How long the run was measured, virtual nanoseconds: its fault phase, as far as it came. */
  public long measured() {
    return Math.min(duration, end);
  }

  /** Are {@link #history} and {@link #operations} whole, rather than empty for a summary? */
  public boolean hasHistory() {
    return readings.tally().isEmpty();
  }

  /** Was it stopped in its warm-up, before anything was measured? */
  public boolean endedInWarmUp() {
    return measured() < readings.period().from();
  }

  /** Did any operation end, kept or counted? */
  public boolean hasOperations() {
    return !history.isEmpty() || traffic().outcomes().total() > 0;
  }

  /** What clients saw, with a history or without. */
  public Traffic traffic() {
    return Traffic.of(history, readings, measured(), duration);
  }

  /** The availability of the fault phase after its warm-up, with its outages. */
  public Availability availability() {
    return traffic().availability();
  }

  /** The latency of the fault phase after its warm-up; empty when no operation succeeded. */
  public Optional<Latency> latency() {
    return traffic().latency();
  }

  /** What each fault did, in order, without those that did nothing. Worked out at each call. */
  public List<FaultImpact> impacts() {
    return FaultImpact.of(ending());
  }

  /** The dips after the first fault that belong to no fault. Worked out at each call. */
  public List<UnexplainedLoss> unexplainedLosses() {
    return UnexplainedLoss.of(ending());
  }

  private Ending ending() {
    return new Ending(history, measured(), end, messages, syncs, levels, readings, faults);
  }

  /** How high a level rose and how long it lasted. */
  public LevelSummary summary(LevelCurve level) {
    return LevelSummary.of(level, measured(), end);
  }

  /** How many operations never started because their client was busy with successful ones. */
  public long clientBusy() {
    return traffic().clientBusy();
  }

  /** Whether the clients had time for the load of the fault phase, as far as a history tells. */
  public ClientLoad clientLoad() {
    return hasHistory()
        ? ClientLoad.of(operations, history, measured())
        : ClientLoad.withoutEstimate(0, 0, clientBusy());
  }
}
