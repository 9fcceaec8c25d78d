package dev.faultline.simulation;

import dev.faultline.check.CheckResult;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.engine.Engine;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.node.Machine;
import dev.faultline.simulation.capability.FinalChecker;
import dev.faultline.trace.TypeName;
import dev.faultline.workload.Client;
import dev.faultline.workload.Workload;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs a system's {@link FinalChecker} after the recovery phase, without faults or load. */
final class FinalCheckPhase {
  private static final TypeName HANDLER = TypeName.of("FinalCheck");

  private final Simulation simulation;
  private final FinalChecker<?> checker;
  private @Nullable Outcome<?> outcome;

  private FinalCheckPhase(Simulation simulation, FinalChecker<?> checker) {
    this.simulation = simulation;
    this.checker = checker;
  }

  static Optional<FinalChecker<?>> checkerOf(Deployment<?> deployment) {
    return deployment.capability(FinalChecker.class).map(checker -> (FinalChecker<?>) checker);
  }

  /** Returns the phase, if the system has a final check. */
  static Optional<FinalCheckPhase> of(Simulation simulation) {
    return checkerOf(simulation.deployment())
        .map(checker -> new FinalCheckPhase(simulation, checker));
  }

  CheckResult run() {
    if (simulation.settings().recovery() == HealingPolicy.NONE) {
      return undecided("the run has no recovery phase");
    }
    if (simulation.isStopped()) {
      return unfinished();
    }
    List<Operation> history = endFaultsAndLoad();
    perform(checker.request(history));
    if (outcome == null) {
      return unfinished();
    }
    Validation.Judgement judgement =
        checker.judge(outcome, history, simulation.engine().now(), simulation.recorder().events());
    judgement.violation().ifPresent(simulation.judges()::add);
    return new CheckResult(
        checker.name(), judgement.verdict(), judgement.evaluations(), judgement.why());
  }

  /** Returns the result for a run that ended before the check did. */
  CheckResult unfinished() {
    return undecided("the run ended before this check finished");
  }

  private CheckResult undecided(String why) {
    return new CheckResult(checker.name(), Verdict.UNDECIDED, 0, Optional.of(why));
  }

  /** Returns the complete history. */
  private List<Operation> endFaultsAndLoad() {
    Workload workload = simulation.workload();
    if (workload == null) {
      // Without clients there was no recovery phase.
      simulation.faults().heal(simulation.settings().servers().size());
    }
    simulation.faults().healServers();
    if (workload == null) {
      return List.of();
    }
    workload.rest();
    workload.end();
    return workload.history().operations();
  }

  private void perform(Record request) {
    Engine engine = simulation.engine();
    Machine<?> machine = simulation.addFinalCheck(checker);
    long timeout = checker.timeout().toNanos();
    engine.schedule(engine.now(), event -> machine.start(0));
    engine.schedule(
        engine.now(),
        event -> machine.call(event, HANDLER, null, () -> invoke(machine, request, timeout)));
    engine.schedule(engine.now() + timeout, event -> complete(new Outcome.Unknown<>()));
    simulation.runWhile(() -> outcome == null);
  }

  @SuppressWarnings("unchecked") // The checker created the client.
  private void invoke(Machine<?> machine, Record request, long timeout) {
    if (machine.program() instanceof Client<?, ?, ?> client) {
      ((Client<?, Object, Object>) client).invoke(request, timeout, this::complete);
    }
  }

  private void complete(Outcome<?> first) {
    if (outcome == null) {
      outcome = first;
    }
  }
}
