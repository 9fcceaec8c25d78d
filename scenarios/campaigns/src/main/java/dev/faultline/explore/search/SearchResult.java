package dev.faultline.explore.search;

import dev.faultline.explore.monitor.SearchCoverage;
import dev.faultline.schedule.Schedule;
import java.util.Optional;

/**
 * The result of a search. Only a limit on time or an interruption makes it depend on the machine.
 *
 * @param depth the length up to which all paths have been checked; after a violation, that of its
 *     path
 * @param handlers how many ran, replays included
 * @param collisionProbability an upper bound of the chance that two different states shared a hash
 */
public record SearchResult(
    End end,
    Optional<Trace> violation,
    long states,
    long transitions,
    int depth,
    int nodeStates,
    long handlers,
    long bytes,
    double collisionProbability,
    SearchCoverage checks,
    StepCoverage steps) {
  public enum End {
    EXHAUSTED,
    VIOLATION,
    DEPTH_LIMIT,
    STATE_LIMIT,
    MEMORY_LIMIT,
    TIME_LIMIT,
    INTERRUPTED
  }

  /** A shortest path to a violation of a check. */
  public record Trace(String check, Schedule schedule) {}
}
