package dev.faultline.execution;

import dev.faultline.check.CheckResult;
import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.reports.problems.UncheckedProblemFinder;
import dev.faultline.reports.problems.UncheckedProblems;
import dev.faultline.scenario.Check;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeNames;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A scenario and the result of running it.
 *
 * @param checkpoints the intermediate fingerprints in order; the last is at the end of the run
 * @param keepGoing whether the run continued after violations
 * @param wallNanos how long it took on this machine
 * @param names the display names of its nodes
 * @param guaranteeShortfall what the system guarantees and what not, if the checks demand more
 * @param timeoutWarning says so if {@code workload.timeout} ended operations too early
 * @param invariants the names of the checks that are invariants
 * @param retransmits whether the network retransmits the messages that its links lose
 */
public record CompletedRun(
    Scenario scenario,
    RunResult result,
    List<Checkpoint> checkpoints,
    boolean keepGoing,
    long wallNanos,
    NodeNames names,
    Optional<String> guaranteeShortfall,
    Optional<String> timeoutWarning,
    Set<String> invariants,
    boolean retransmits) {
  public CompletedRun {
    checkpoints = List.copyOf(checkpoints);
    invariants = Set.copyOf(invariants);
  }

  /** Creates a run whose nodes are displayed by their ids. */
  public CompletedRun(
      Scenario scenario,
      RunResult result,
      List<Checkpoint> checkpoints,
      boolean keepGoing,
      long wallNanos) {
    this(
        scenario,
        result,
        checkpoints,
        keepGoing,
        wallNanos,
        NodeNames.NONE,
        Optional.empty(),
        Optional.empty(),
        Set.of(),
        scenario.network().tcp().isPresent());
  }

  /** Returns whether the run ended as the scenario expects. */
  public boolean asExpected() {
    return scenario.expect().metBy(result);
  }

  /** Returns why an invariant that passed was not checked in full; empty for any other check. */
  public Optional<String> waiver(CheckResult check) {
    return check.verdict() == Verdict.PASS && invariants.contains(check.name())
        ? check.why()
        : Optional.empty();
  }

  /** Finds what went wrong in the run although no check of the scenario covers it. */
  public UncheckedProblems uncheckedProblems() {
    if (scenario.schedule().isPresent()) {
      return UncheckedProblems.NONE;
    }
    List<Validation> gates = scenario.thresholds();
    return new UncheckedProblems(
        UncheckedProblemFinder.find(result, gates, names),
        gates.isEmpty()
            ? Optional.of(scenario.checks().stream().map(CompletedRun::name).toList())
            : Optional.empty(),
        scenario.checks().stream().anyMatch(check -> check.consistencyModel().isPresent()));
  }

  private static String name(Check check) {
    return switch (check) {
      case Check.Linearizable linearizable -> ConsistencyModel.LINEARIZABLE.key();
      case Check.Consistency(ConsistencyModel model) -> model.key();
      case Check.Rules(String protocol) -> protocol;
      case Check.Rule(String name) -> name;
      case Check.Limit(Validation gate) -> gate.name();
    };
  }
}
