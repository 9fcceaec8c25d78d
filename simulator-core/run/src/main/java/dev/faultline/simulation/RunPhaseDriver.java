package dev.faultline.simulation;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Ending;
import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.metrics.ClientStatistics;
import dev.faultline.metrics.ServiceLevelGates;
import dev.faultline.schedule.ScheduleRunner;
import dev.faultline.service.ConvergenceValidation;
import dev.faultline.simulation.capability.ObservedByClients;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Takes a run through its phases: faults, recovery and final checks. */
final class RunPhaseDriver {
  private final Simulation simulation;
  private final InvariantRunner invariantRunner;
  private final List<CheckResult> checks = new ArrayList<>();
  private final List<String> undecided = new ArrayList<>();

  private Optional<Validation.Judgement> convergence = Optional.empty();
  private long messages;
  private long syncs;

  RunPhaseDriver(Simulation simulation) {
    this.simulation = simulation;
    this.invariantRunner = simulation.judges();
  }

  RunResult toEnd() {
    simulation.runFaultPhase();
    FailureAfterRefusal.limitRetries(simulation);
    countMessagesAndSyncs();
    Workload workload = simulation.workload();
    if (!simulation.isStopped()
        && simulation.settings().recovery() != HealingPolicy.NONE
        && simulation.schedule().isEmpty()
        && workload != null) {
      workload.endFaultPhase(
          simulation.metrics().faultPhaseEnd(simulation.cluster(), simulation.faults()));
      RecoveryPhase recovery = new RecoveryPhase(simulation);
      checks.addAll(recovery.run(workload));
      convergence = recovery.convergence();
    }
    FinalCheckPhase.of(simulation).map(FinalCheckPhase::run).ifPresent(checks::add);
    return result();
  }

  RunResult endNow() {
    countMessagesAndSyncs();
    FinalCheckPhase.of(simulation).map(FinalCheckPhase::unfinished).ifPresent(checks::add);
    return result();
  }

  private void countMessagesAndSyncs() {
    messages = simulation.network().sent();
    simulation.cluster().all().forEach(machine -> syncs += machine.syncs());
  }

  private RunResult result() {
    Workload workload = simulation.workload();
    if (workload != null) {
      workload.end();
    }
    List<Operation> history = workload == null ? List.of() : workload.history().operations();
    RunSettings settings = simulation.settings();
    long now = simulation.engine().now();
    simulation.contract().checkEnd(simulation.cluster(), invariantRunner, now);
    undecided.addAll(StallDiagnosis.neverStarted(simulation));
    String diagnosis = StallDiagnosis.of(simulation);
    simulation.releaseNodes();
    List<FaultSpan> spans = simulation.faults().spans();
    List<FaultAction> recording = simulation.faults().recording();
    simulation.metrics().use(simulation.faultFree().reruns(now, recording, spans));
    Ending ending =
        new Ending(
            history,
            Math.min(now, settings.duration().toNanos()),
            now,
            messages,
            syncs,
            simulation.gauges().curves(),
            simulation
                .metrics()
                .read(
                    simulation.world(),
                    simulation.cluster(),
                    simulation.network(),
                    spans,
                    history,
                    now),
            spans);
    simulation.recorder().exceeded().ifPresent(undecided::add);
    if (workload != null) {
      checkOperations(workload, ClientStatistics.of(ending));
    }
    checks.addAll(0, invariantRunner.results());
    for (Validation validation : simulation.options().validations()) {
      validate(validation, ending);
    }

    if (verdict() == Verdict.PASS && checks.isEmpty() && lacksClients()) {
      undecided.add("nothing happened: the run has no clients, and nothing else is checked");
    }
    long planned = settings.duration().toNanos();

    List<Violation> violations = invariantRunner.violations();
    Verdict verdict = verdict();
    Optional<FailureAfterRefusal> refused =
        FailureAfterRefusal.of(simulation, verdict == Verdict.VIOLATION);
    if (refused.isPresent()) {

      diagnosis += FailureAfterRefusal.cite(violations);
      violations = List.of();
      verdict = Verdict.UNDECIDED;
      checks.replaceAll(FailureAfterRefusal::withoutViolation);
      undecided.addFirst(FailureAfterRefusal.REASON);
    }
    RunNotes notes =
        new RunNotes(
            diagnosis,
            simulation.schedule().map(ScheduleRunner::progress),
            simulation.faults().untested().filter(any -> now >= planned),
            simulation.network().idleDelays().filter(any -> now >= planned),
            refused);
    return RunResult.builder(settings.seed(), verdict, ending)
        .findings(violations, checks, undecided)
        .duration(planned)
        .events(simulation.recorder().events(), simulation.recorder().fingerprint())
        .recording(recording, operationsToReplay(workload))
        .idleFaults(now < planned ? List.of() : simulation.faults().idle())
        .leaders(simulation.faults().leaders(spans, now))
        .notes(notes)
        .build();
  }

  /** Whoever selects no checks on purpose, as for a program that checks itself, gets a pass. */
  private boolean lacksClients() {
    return simulation.workload() == null
        && simulation.schedule().isEmpty()
        && (simulation.hasDefaultChecks()
            || simulation.deployment().capability(ObservedByClients.class).isPresent());
  }

  /** Under a schedule, an operation that was never invoked still prevents quiescence. */
  private List<PlannedOperation> operationsToReplay(@Nullable Workload workload) {
    if (workload == null) {
      return List.of();
    }
    return simulation.schedule().isPresent()
        ? simulation.settings().operations()
        : workload.recording();
  }

  private void validate(Validation validation, Ending ending) {
    Validation.Judgement judgement =
        validation instanceof ConvergenceValidation && convergence.isPresent()
            ? convergence.get()
            : ServiceLevelGates.judge(validation, simulation.options().validations(), ending);
    judgement.violation().ifPresent(invariantRunner::add);
    checks.add(
        new CheckResult(
            validation.name(),
            judgement.verdict(),
            judgement.evaluations(),
            judgement.why(),
            judgement.worst(),
            judgement.warnings()));
  }

  private void checkOperations(Workload workload, ClientStatistics traffic) {
    workload.ledger().reconcile(traffic.classes());
    // Only the fault phase counts: successes during recovery would hide a phase without any.
    // A schedule may well end before any operation does.
    if (simulation.schedule().isEmpty()
        && simulation.options().validations().stream().noneMatch(Validation::seesPurpose)
        && !traffic.anySucceeded()) {
      undecided.add(RunResult.NOTHING_SUCCEEDED);
    }
  }

  private Verdict verdict() {
    if (invariantRunner.hasViolations() || anyCheck(Verdict.VIOLATION)) {
      return Verdict.VIOLATION;
    }
    UnlistedChecks unlisted = UnlistedChecks.in(simulation.settings().extensions());
    boolean areDecided =
        checks.stream()
            .filter(check -> check.verdict() == Verdict.UNDECIDED)
            .allMatch(unlisted::excuses);
    return undecided.isEmpty() && areDecided ? Verdict.PASS : Verdict.UNDECIDED;
  }

  private boolean anyCheck(Verdict verdict) {
    return checks.stream().anyMatch(check -> check.verdict() == verdict);
  }
}
