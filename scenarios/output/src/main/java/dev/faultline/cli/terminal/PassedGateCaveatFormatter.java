package dev.faultline.cli.terminal;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.check.Verdict;
import dev.faultline.execution.CompletedRun;
import dev.faultline.metrics.Gate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The notes on gates that passed although their evidence has a gap. */
final class PassedGateCaveatFormatter {
  private PassedGateCaveatFormatter() {}

  /** Returns one sentence for each assumption, with the gates that made it. */
  static List<String> of(CompletedRun run) {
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
        .map(note -> note.getValue() + " held in the worst case: " + note.getKey())
        .toList();
  }

  private static boolean passed(Validation gate, CompletedRun run) {
    return run.result().checks().stream()
        .filter(check -> check.name().equals(gate.name()))
        .allMatch(check -> check.verdict() == Verdict.PASS);
  }
}
