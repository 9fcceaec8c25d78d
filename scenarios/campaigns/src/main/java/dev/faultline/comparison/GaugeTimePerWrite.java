package dev.faultline.comparison;

import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.history.GaugeSeries;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.scenario.Protocols;
import dev.faultline.service.Service;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Optional;

/**
 * The time that a gauge accumulates per successful write, such as how long a customer's order is
 * visibly half done in a saga.
 *
 * @param level the name of the gauge
 * @param heading the heading of its column in the comparison table
 * @param nanosPerOperation the gauge's integral over the fault phase, divided by the number of
 *     successful writes; empty if there were none
 */
public record GaugeTimePerWrite(String level, String heading, Optional<Long> nanosPerOperation) {
  /** Returns a measure for each gauge that the protocol marks to be shown in comparisons. */
  static List<GaugeTimePerWrite> of(CompletedRun run, Protocols protocols) {
    RunResult result = run.result();
    if (result.levels().stream().allMatch(level -> level.comparedAs().isEmpty())) {
      return List.of();
    }
    Optional<Service> service = protocols.service(run.scenario());
    long changes = service.map(used -> changes(withHistory(run, protocols), used)).orElse(0L);
    return result.levels().stream()
        .flatMap(level ->
            level.comparedAs().stream()
                .map(heading ->
                    new GaugeTimePerWrite(level.name(), heading, each(level, result, changes))))
        .toList();
  }

  /** Repeats the run if it kept only a summary, which does not tell writes from reads. */
  private static RunResult withHistory(CompletedRun run, Protocols protocols) {
    return run.result().hasHistory()
        ? run.result()
        : new Execution(run.scenario().keeping(Retention.FULL), protocols, run.keepGoing())
            .run(Progress.NONE)
            .result();
  }

  private static long changes(RunResult result, Service service) {
    return result.history().stream()
        .filter(operation -> operation.outcome() instanceof Outcome.Ok)
        .filter(operation -> operation.completed() < result.measured())
        .map(Operation::operation)
        .filter(operation -> !service.readsOnly(operation))
        .count();
  }

  private static Optional<Long> each(GaugeSeries level, RunResult result, long changes) {
    return changes == 0
        ? Optional.empty()
        : Optional.of(Math.round(level.lasted(result.measured()) / changes));
  }
}
