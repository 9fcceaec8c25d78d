package dev.faultline.execution;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.metrics.Gate;
import dev.faultline.reports.problems.UncheckedProblem;
import dev.faultline.reports.problems.UncheckedProblemFinder;
import dev.faultline.simulation.RunResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the diagnostics that only the result of a run shows. */
public final class RunDiagnosticFinder {
  private RunDiagnosticFinder() {}

  /** Returns all of them, which may take a second run, without faults. */
  public static List<Diagnostic> all(CompletedRun run) {
    return Stream.of(
            run.problems().stream().map(UncheckedProblem::diagnostic),
            closedLoop(run).stream(),
            withoutSecondRun(run).stream())
        .flatMap(each -> each)
        .toList();
  }

  /** Leaves out those that compare the run with one without faults. */
  public static List<Diagnostic> withoutSecondRun(CompletedRun run) {
    if (run.scenario().schedule().isPresent()) {
      return weakPasses(run.result()).toList();
    }
    return Stream.of(
            CheckDiagnostics.ofUnlisted(run).stream(),
            run.timeoutWarning().stream(),
            ClientLoadDiagnostics.ofBottlenecks(run),
            idleBandwidth(run.result()).stream(),
            idleDelays(run),
            LeaderChurnFinder.find(run).stream(),
            ofSystem(run.result()).stream(),
            worstCases(run))
        .flatMap(each -> each)
        .toList();
  }

  /** The figures of a run that broke an invariant are not worth a second run. */
  private static Optional<Diagnostic> closedLoop(CompletedRun run) {
    List<String> gates = run.scenario().thresholds().stream().map(Validation::name).toList();
    return run.scenario().schedule().isEmpty()
            && run.result().violations().stream().map(Violation::check).allMatch(gates::contains)
        ? ClientLoadDiagnostics.closedLoop(run.result()).map(CommonDiagnostics.CLOSED_LOOP::of)
        : Optional.empty();
  }

  /** Returns those that a campaign reports about a run of its scenario with its own seed. */
  public static List<Diagnostic> ofOwnSeed(CompletedRun run) {
    return Stream.of(
            ofSystem(run.result()).stream(),
            weakGates(run),
            UncheckedProblemFinder.idleFaults(run.result(), run.names()).stream()
                .map(UncheckedProblem::diagnostic))
        .flatMap(each -> each)
        .toList();
  }

  /** Without gates, this saves the second run that the other problems need. */
  private static Stream<Diagnostic> weakGates(CompletedRun run) {
    return run.scenario().thresholds().isEmpty()
        ? Stream.empty()
        : run.problems().stream()
            .map(UncheckedProblem::diagnostic)
            .filter(CommonDiagnostics.WEAK_EVIDENCE::matches);
  }

  /** Returns those of the system and its checkers, which also hold for a seed of a campaign. */
  public static List<Diagnostic> ofSystem(RunResult result) {
    return Stream.concat(weakPasses(result), result.measurements().diagnostics().stream()).toList();
  }

  private static Stream<Diagnostic> weakPasses(RunResult result) {
    return result.checks().stream()
        .filter(check -> !check.warnings().isEmpty())
        .map(check ->
            CommonDiagnostics.WEAK_EVIDENCE
                .of(check.name() + " held with a warning: " + String.join(" ", check.warnings()))
                .withSubject(check.name()));
  }

  /** A stored scenario may have delays that a campaign drew. */
  private static Stream<Diagnostic> idleDelays(CompletedRun run) {
    return run.result().notes().idleDelays().stream()
        .filter(any -> !run.scenario().isStored())
        .flatMap(idle -> idle.entries().stream())
        .map(delay -> String.join(" or ", delay.messages()))
        .map(types ->
            CommonDiagnostics.NETWORK_NO_EFFECT
                .of("an entry of network.delays had no effect: no " + types + " was sent")
                .withSubject("delay of " + types));
  }

  private static Optional<Diagnostic> idleBandwidth(RunResult result) {
    return result.readings().idleBandwidth()
        ? Optional.of(
            CommonDiagnostics.NETWORK_NO_EFFECT
                .of(
                    "bandwidth had no effect: no message with a size crossed a link with a bandwidth limit")
                .withSubject("bandwidth"))
        : Optional.empty();
  }

  /** Returns a note for each assumption of gates that passed although their evidence has a gap. */
  private static Stream<Diagnostic> worstCases(CompletedRun run) {
    Ending ending = run.result().ending();
    return run.scenario().thresholds().stream()
        .filter(gate -> passed(gate, run))
        .filter(Gate.class::isInstance)
        .map(Gate.class::cast)
        .flatMap(gate -> gate.assumption(ending).map(text -> Map.entry(text, gate.name())).stream())
        .distinct()
        .collect(
            groupingBy(
                Map.Entry::getKey, LinkedHashMap::new, mapping(Map.Entry::getValue, joining(", "))))
        .entrySet()
        .stream()
        .map(note ->
            CommonDiagnostics.WORST_CASE
                .of(note.getValue() + " held in the worst case: " + note.getKey())
                .withSubject(note.getValue()));
  }

  private static boolean passed(Validation gate, CompletedRun run) {
    return run.result().checks().stream()
        .filter(check -> check.name().equals(gate.name()))
        .allMatch(check -> check.verdict() == Verdict.PASS);
  }
}
