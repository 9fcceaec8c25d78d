package dev.faultline.reports;

import dev.faultline.simulation.RunResult;
import java.util.List;

/**
 * One of several runs in a comparison, with its name in the legend.
 *
 * @param differentWork the settings in which it does other work than the first run
 * @param hasUncheckedProblems whether something went wrong that none of its checks covers
 */
public record ComparedRun(
    String name, RunResult result, List<String> differentWork, boolean hasUncheckedProblems) {
  public ComparedRun {
    differentWork = List.copyOf(differentWork);
  }

  /** Creates a run that does the same work as the first. */
  public ComparedRun(String name, RunResult result) {
    this(name, result, List.of(), false);
  }
}
