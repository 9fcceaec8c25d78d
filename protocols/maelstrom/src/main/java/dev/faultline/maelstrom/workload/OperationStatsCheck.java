package dev.faultline.maelstrom.workload;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Requires a success of each kind of operation that was invoked. Maelstrom fails a test without
 * one. Here it is undecided, because shrinking would reduce it to one operation that may fail.
 */
public record OperationStatsCheck(MaelstromWorkload workload) implements Validation {
  public static final String NAME = "maelstrom/stats";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Judgement judge(Ending ending) {
    Map<String, List<Operation>> byKind =
        ending.history().stream()
            .filter(MaelstromWorkload::wasInvoked)
            .collect(
                Collectors.groupingBy(
                    operation -> workload.kindOf(operation.operation()),
                    TreeMap::new,
                    Collectors.toList()));
    Optional<String> why =
        byKind.entrySet().stream()
            .filter(kind -> kind.getValue().stream().noneMatch(Operation::succeeded))
            .findFirst()
            .map(kind -> describe(kind.getKey(), kind.getValue()));
    long evaluations = byKind.values().stream().mapToLong(List::size).sum();
    return why.map(text -> Judgements.undecided(evaluations, text))
        .orElseGet(() -> Judgements.pass(evaluations));
  }

  private static String describe(String kind, List<Operation> operations) {
    String last =
        switch (operations.getLast().outcome()) {
          case Outcome.Failed<?>(String why) -> "failed with " + why;
          case Outcome.Unknown<?> unknown -> "has an unknown outcome";
          case Outcome.Ok<?> refused -> "was refused";
        };
    return "no " + kind + " of " + operations.size() + " succeeded; the last " + last;
  }
}
