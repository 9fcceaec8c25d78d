package dev.faultline.simulation;

import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Violation;
import dev.faultline.fault.Cluster;
import dev.faultline.node.Machine;
import dev.faultline.node.Node;
import dev.faultline.node.ThreadConfinementGuard;
import java.util.List;

/**
 * Reports, as violations of the run, where a {@link GuardedDeployment} breaks the simulator's API
 * contract outside its node handlers, for example by throwing or returning null. Other deployments
 * are not checked, so that a test may omit what it does not need.
 */
final class ContractChecker {
  private final Deployment<?> system;

  private final ThreadConfinementGuard thread;
  private boolean setUpFailed;

  ContractChecker(Deployment<?> system) {
    this.system = system;

    this.thread = GuardedDeployment.threadOf(system);
  }

  /** Returns the guard that confines the run's nodes to the simulation thread. */
  ThreadConfinementGuard thread() {
    return thread;
  }

  /** Reports the contract violations found before the first event. */
  void checkSetUp(InvariantRunner invariantRunner) {
    List<Violation> violations = GuardedDeployment.violations(system);
    violations.forEach(invariantRunner::add);
    setUpFailed = !violations.isEmpty();
  }

  /** Returns whether set-up violated the contract, so that the run cannot start. */
  boolean setUpFailed() {
    return setUpFailed;
  }

  /** Reports the contract violations that are found only at the end of the run. */
  void checkEnd(Cluster cluster, InvariantRunner invariantRunner, long now) {
    if (!GuardedDeployment.isGuarded(system) || setUpFailed) {
      return;
    }
    thread
        .violation()
        .ifPresent(refusal ->
            invariantRunner.add(
                Violation.thrown(
                    String.valueOf(refusal.getMessage()), refusal, now, Violation.AT_THE_END)));
    ContractViolations views = new ContractViolations(now, Violation.AT_THE_END);
    for (Machine<?> machine : cluster.all()) {
      Node<?> program = machine.program();
      if (program != null) {
        views.returnsValue(program, "view", () -> program.view());
      }
    }
    views.all().forEach(invariantRunner::add);
    for (Violation violation : GuardedDeployment.violations(system)) {
      invariantRunner.add(violation.foundAtTheEnd(now));
    }
  }
}
