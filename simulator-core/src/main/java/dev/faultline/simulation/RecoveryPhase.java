package dev.faultline.simulation;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Judges;
import dev.faultline.check.Verdict;
import dev.faultline.node.Machine;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The phase after the faults: the system must make progress in time and become quiescent. */
final class RecoveryPhase {

  /** The shortest interval between two tests for quiescence; it grows with the time waited. */
  private static final long MIN_POLL_NANOS = 100_000_000;

  private final Simulation simulation;
  private final Judges judges;
  private final RecoveryBounds bounds;
  private final List<CheckResult> checks = new ArrayList<>();

  RecoveryPhase(Simulation simulation) {
    this.simulation = simulation;
    this.judges = simulation.judges();
    this.bounds = new RecoveryBounds(simulation);
  }

  /** Heals the faults, runs the phase and returns the results of its checks. */
  List<CheckResult> run(Workload workload) {
    Recovery recovery = simulation.deployment().recovery(simulation.settings().semantics());
    List<NodeId> core = heal(recovery);
    boolean works =
        recovery.proof() == Recovery.Proof.PROBES
            ? probe(workload, recovery, core)
            : checkGoodput(recovery);
    if (works && judges.wantRest()) {
      checkQuiescentState(workload, recovery);
    }
    return checks;
  }

  /** Heals the faults; returns the healed quorum under {@link Healing#CORE}, else no servers. */
  private List<NodeId> heal(Recovery recovery) {
    if (simulation.settings().recovery() == Healing.CORE) {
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
      judges.add(found.asViolation(simulation.engine().now(), simulation.recorder().events()));
    }
    checks.add(found.asCheck());
  }

  private void awaitQuiescence(long limit) {
    long begin = simulation.engine().now();
    if (!judges.canDetectQuiescence()) {
      simulation.runUntil(Duration.ofNanos(begin + limit));
      return;
    }
    for (long waited = 0; waited < limit && !simulation.isStopped() && !judges.isQuiescent(); ) {
      waited = Math.min(limit, waited + Math.max(MIN_POLL_NANOS, waited / 8));
      simulation.runUntil(Duration.ofNanos(begin + waited));
    }
  }

  /** Lets the system become quiescent without faults or load, then checks its final state. */
  private void checkQuiescentState(Workload workload, Recovery recovery) {
    workload.rest();
    simulation.faults().healServers();
    long rest = bounds.forQuiescence(recovery, workload.ledger().begun());
    awaitQuiescence(rest);
    if (!simulation.isStopped()) {

      judges.atRest(
          simulation.engine().now(),
          simulation.recorder().events(),
          OverloadDiagnosis.suffixAtQuiescence(simulation));
    }
  }
}
