package dev.faultline.campaign.shrink;

import dev.faultline.check.Violation;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SystemSection;
import dev.faultline.simulation.Options;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the witness of a failure: the facts that a shrunk scenario must reach to still test its
 * bug. They are the leader elections that precede the failure, and then the conflicting facts, or
 * the check's message if there are none. Elections between the conflicting facts are omitted: the
 * bug may cause them, so a regression test cannot require them.
 */
record FailureWitnessBuilder(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
  /**
   * Returns the facts that lead to the violation, as text and in order. The last item is what must
   * not happen. For a violation in the quiescent state that item is the check's message, because
   * each single fact may legitimately occur.
   */
  List<String> words() {
    Violation violation = sample.violation();
    List<Reported> all =
        RunTrace.of(sample, runner).facts().stream()
            .filter(fact -> isRelevant(fact, violation))
            .toList();
    List<String> words =
        new ArrayList<>(all.stream().map(FailureWitnessBuilder::words).distinct().toList());
    String last = last(violation);
    words.remove(last);
    List<String> lead = reachedWithoutFlaw().map(reached -> inOrder(words, reached)).orElse(words);
    return Stream.concat(lead.stream(), Stream.of(last)).toList();
  }

  /**
   * Returns the text of what must not happen: the last conflicting fact, or the check's message if
   * there is none or the violation needs the recovery phase.
   */
  static String last(Violation violation) {
    return violation.evidence().isEmpty() || violation.needsRecovery()
        ? violation.claim()
        : words(violation.evidence().getLast().node(), violation.evidence().getLast().fact());
  }

  /** Returns the items of {@code words} that occur in {@code reached} in the same order. */
  static List<String> inOrder(List<String> words, List<String> reached) {
    List<String> found = new ArrayList<>();
    int next = 0;
    for (String each : words) {
      int place = reached.subList(next, reached.size()).indexOf(each);
      if (place >= 0) {
        found.add(each);
        next += place + 1;
      }
    }
    return found;
  }

  private boolean isRelevant(Reported fact, Violation violation) {
    boolean evident =
        violation.evidence().stream()
            .anyMatch(seen -> seen.event() == fact.event() && seen.fact().equals(fact.fact()));
    boolean early =
        violation.evidence().stream().allMatch(seen -> fact.event() <= seen.event())
            && fact.time() <= sample.stepsEnd();
    return evident || (early && fact.fact() instanceof Leadership);
  }

  /**
   * Runs the scenario with its flaw disabled, and returns the reported facts as text; empty if it
   * has no flaw. Once the bug is fixed, a regression test can require only those facts.
   */
  private Optional<List<String>> reachedWithoutFlaw() {
    SystemSection system = sample.scenario().system();
    if (system.flaw().isEmpty()) {
      return Optional.empty();
    }
    Scenario correct =
        sample.scenario().edited(draft -> draft.system = system.withFlaw(Optional.empty()));
    List<String> reached = new ArrayList<>();
    runner.run(
        correct,
        Options.DEFAULT.observing((fact, node, time, event) -> reached.add(words(node, fact))));
    return Optional.of(reached);
  }

  private static String words(Reported fact) {
    return words(fact.node(), fact.fact());
  }

  private static String words(NodeId node, Fact fact) {
    return node + " " + fact.describe();
  }
}
