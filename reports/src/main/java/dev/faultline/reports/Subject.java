package dev.faultline.reports;

import dev.faultline.simulation.RunResult;
import java.util.List;

/**
 * One of several runs in a comparison, with its name in the legend.
 *
 * @param differentWork the settings in which it does other work than the first run
 */
public record Subject(String name, RunResult result, List<String> differentWork) {
  public Subject {
    differentWork = List.copyOf(differentWork);
  }

  /** Creates a run that does the same work as the first. */
  public Subject(String name, RunResult result) {
    this(name, result, List.of());
  }

  /** Names the seed, and the run whose faults a chart shows if those of the others differ. */
  static String conditions(List<Subject> runs) {
    Subject first = runs.getFirst();
    String seed = "seed " + first.result.seed();
    return runs.stream().allMatch(run -> run.faults().equals(first.faults()))
        ? seed
        : seed + ChartStyle.DOT + "faults as in the first run";
  }

  private List<String> faults() {
    return result.faults().stream()
        .map(fault -> fault.title() + " " + fault.from() + " " + fault.to() + " " + fault.skipped())
        .toList();
  }
}
