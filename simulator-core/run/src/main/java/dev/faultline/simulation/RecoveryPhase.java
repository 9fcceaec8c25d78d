package dev.faultline.simulation;

import dev.faultline.check.CheckResult;
import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.node.Machine;
import dev.faultline.service.ConvergenceValidation;
import dev.faultline.simulation.capability.ScriptedRecovery;
import dev.faultline.values.NodeId;
import dev.faultline.workload.FinalOperations;
import dev.faultline.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The phase after the faults: the system must make progress in time and become quiescent. */
final class RecoveryPhase {

  /** The shortest interval between two tests for quiescence; it grows with the time waited. */
  private static final long MIN_POLL_NANOS = 100_000_000;

  private final Simulation simulation;
  private final InvariantRunner invariantRunner;
  private final RecoveryTimeLimits bounds;
  private final List<CheckResult> checks = new ArrayList<>();

  private Optional<Validation.Judgement> convergence = Optional.empty();

  RecoveryPhase(Simulation simulation) {
    this.simulation = simulation;
    this.invariantRunner = simulation.judges();
    this.bounds = new RecoveryTimeLimits(simulation);
  }

  /** Heals the faults, runs the phase and returns the results of its checks. */
  List<CheckResult> run(Workload workload) {
    try {
      invariantRunner.onRecoveryStart();
    } catch (Throwable thrown) { // whatever it is, a checker threw it
      checkerThrew(thrown, "at the start of the recovery phase");
      return checks;
    }
    Recovery recovery = simulation.deployment().recovery();
    Optional<ConvergenceValidation> eventual =
        simulation.options().validations().stream()
            .filter(ConvergenceValidation.class::isInstance)
            .map(ConvergenceValidation.class::cast)
            .findFirst();
    Optional<ScriptedRecovery> script = simulation.deployment().capability(ScriptedRecovery.class);
    if (script.isPresent()) {
      heal(recovery);
      runScript(script.get(), workload, eventual);
      return checks;
    }
    if (eventual.isPresent()) {
      workload.preserveWrittenValues();
    }
    List<NodeId> core = heal(recovery);
    boolean works =
        recovery.proof() == Recovery.Proof.PROBES
            ? probe(workload, recovery, core)
            : checkGoodput(recovery);
    if (works && invariantRunner.wantRest()) {
      checkQuiescentState(workload, recovery);
    }
    if (works && !simulation.isStopped()) {
      convergence = eventual.flatMap(check -> checkConvergence(check, workload, recovery));
    }
    return checks;
  }

  private void runScript(
      ScriptedRecovery script, Workload workload, Optional<ConvergenceValidation> eventual) {
    workload.rest();
    simulation.faults().healServers();
    simulation.runWhile(() -> workload.openOperations() > 0 || isAnyServerStarting());
    Optional<Function<NodeId, FinalOperations>> operations =
        simulation.isStopped()
            ? Optional.empty()
            : script.finalOperations(workload.history().operations());
    if (operations.isEmpty()) {
      return;
    }
    simulation.runFor(script.settlingTime());
    long from = simulation.engine().now();
    if (!simulation.isStopped()) {
      workload.beginFinalOperations(from, operations.get());
      simulation.runWhile(workload::awaitsFinalReads);
    }
    convergence =
        eventual
            .filter(check -> !simulation.isStopped())
            .map(check ->
                check.judgeFinalReads(
                    workload.history().operations(), from, simulation.engine().now()));
  }

  private boolean isAnyServerStarting() {
    return simulation.cluster().servers().stream()
        .anyMatch(server ->
            server.program() instanceof ScriptedRecovery.StartingNode node && node.isStarting());
  }

  /** Returns the result of the final reads, if the phase had any. */
  Optional<Validation.Judgement> convergence() {
    return convergence;
  }

  /**
   * Heals the faults; returns the healed quorum under {@link HealingPolicy#CORE}, else no servers.
   */
  private List<NodeId> heal(Recovery recovery) {
    if (simulation.settings().recovery() == HealingPolicy.CORE) {
      return simulation.faults().healCore(recovery.core());
    }
    simulation.faults().heal(recovery.core());
    return List.of();
  }

  private boolean probe(Workload workload, Recovery recovery, List<NodeId> core) {
    Optional<LivenessResult> found =
        new ProbeWriteRecoveryCheck(simulation, core).check(workload, recovery);
    found.ifPresent(this::report);
    return found.filter(liveness -> liveness.verdict() == Verdict.PASS).isPresent();
  }

  /** Checks that goodput recovers; a run without faults is not checked. */
  private boolean checkGoodput(Recovery recovery) {
    simulation.cluster().servers().forEach(Machine::hasten);
    GoodputRecoveryCheck goodput = new GoodputRecoveryCheck(simulation, recovery);
    Optional<LivenessResult> found =
        simulation.faults().spans().isEmpty()
            ? Optional.empty()
            : Optional.of(goodput.check(bounds.forGoodput(recovery), bounds::backlog))
                .filter(liveness -> !simulation.isStopped());
    goodput.drain();
    found.ifPresent(this::report);
    return !simulation.isStopped()
        && !goodput.hasCollapsed()
        && found.stream().noneMatch(liveness -> liveness.verdict() == Verdict.VIOLATION);
  }

  private void report(LivenessResult found) {
    if (found.verdict() == Verdict.VIOLATION) {
      invariantRunner.add(
          found.asViolation(simulation.engine().now(), simulation.recorder().events()));
    }
    checks.add(found.asCheck());
  }

  private void awaitQuiescence(long limit) {
    long begin = simulation.engine().now();
    if (!invariantRunner.canDetectQuiescence()) {
      simulation.runUntil(Duration.ofNanos(begin + limit));
      return;
    }
    for (long waited = 0; waited < limit && !simulation.isStopped() && !isQuiescent(); ) {
      waited = Math.min(limit, waited + Math.max(MIN_POLL_NANOS, waited / 8));
      simulation.runUntil(Duration.ofNanos(begin + waited));
    }
  }

  private boolean isQuiescent() {
    try {
      return invariantRunner.isQuiescent();
    } catch (Throwable thrown) { // whatever it is, a checker threw it
      checkerThrew(thrown, "while checking for quiescence");
      return true;
    }
  }

  private void checkerThrew(Throwable thrown, String when) {
    String what = "a property checker threw " + thrown + " " + when;
    long now = simulation.engine().now();
    invariantRunner.add(
        Violation.thrown(what, thrown, now, simulation.recorder().events()).foundInRecovery());
  }

  /** Lets the system become quiescent without faults or load, then checks its final state. */
  private void checkQuiescentState(Workload workload, Recovery recovery) {
    repeatWhileReplicating(() -> awaitQuiescence(beginRest(workload, recovery)));
    if (!simulation.isStopped()) {
      invariantRunner.atRest(
          simulation.engine().now(),
          simulation.recorder().events(),
          OverloadDiagnosis.suffixAtQuiescence(simulation));
    }
  }

  private void repeatWhileReplicating(Runnable wait) {
    PendingReplication before;
    int waits = 0;
    do {
      before = PendingReplication.of(simulation);
      wait.run();
      waits++;
    } while (!simulation.isStopped()
        && PendingReplication.of(simulation).needsAnotherWait(before, waits == 1));
  }

  /**
   * Ends the load and the remaining faults, and returns the time limit for quiescence in
   * nanoseconds.
   */
  private long beginRest(Workload workload, Recovery recovery) {
    workload.rest();
    simulation.faults().healServers();
    return bounds.forQuiescence(recovery, workload.ledger().begun());
  }

  /**
   * Lets clients read the quiescent system. Unless the reads agree, they are repeated once, because
   * a client may learn only from its next request that a server is reachable again.
   */
  private Optional<Validation.Judgement> checkConvergence(
      ConvergenceValidation check, Workload workload, Recovery recovery) {
    workload.end();
    simulation.recorder().sealFingerprint();
    Runnable wait = () -> simulation.runFor(Duration.ofNanos(beginRest(workload, recovery)));
    if (!invariantRunner.wantRest()) {
      repeatWhileReplicating(wait);
    }
    return readFinalState(check, workload)
        .filter(first -> first.verdict() == Verdict.PASS)
        .or(() -> {
          wait.run();
          return readFinalState(check, workload);
        });
  }

  private Optional<Validation.Judgement> readFinalState(
      ConvergenceValidation check, Workload workload) {
    // Operations that ended at this instant would count as concurrent with the reads.
    simulation.runFor(Duration.ofNanos(1));
    long from = simulation.engine().now();
    if (!simulation.isStopped()) {
      workload.beginFinalReads();
      simulation.runWhile(workload::awaitsFinalReads);
    }
    return simulation.isStopped()
        ? Optional.empty()
        : Optional.of(
            check.judgeFinalReads(
                workload.history().operations(), from, simulation.engine().now()));
  }
}
