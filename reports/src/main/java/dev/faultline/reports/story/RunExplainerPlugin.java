package dev.faultline.reports.story;

import dev.faultline.simulation.RunResult;
import java.util.List;
import java.util.Optional;

/** Replaces or extends the explanation of a run. Every provider is asked about every run. */
public interface RunExplainerPlugin {
  /** A sentence of an explanation, without a full stop, and its virtual time in nanoseconds. */
  record Cause(long time, String text) {}

  /** Returns the explanation of a run, or empty to leave it to {@link ExplanationBuilder}. */
  default Optional<Story> explain(ExplanationInput account) {
    return Optional.empty();
  }

  /** Returns an explanation that no provider has replaced, with further steps if there are any. */
  default Story extend(ExplanationInput account, Story story) {
    return story;
  }

  /** Returns the lines of logs to show with an explanation, or empty for the last of each log. */
  default Optional<List<NodeLogExcerpt>> logs(ExplanationInput account, Story story) {
    return Optional.empty();
  }

  /** Returns a clause for the headline of a run without a violation, on what did not complete. */
  default Optional<String> incomplete(RunResult result) {
    return Optional.empty();
  }

  /** Returns what may have contributed to an overload or to losses before a virtual time. */
  default List<Cause> causes(RunResult result, long until) {
    return List.of();
  }

  /** Returns why a system under load did not recover, if it is not for the overload itself. */
  default Optional<String> whyNotRecovered(RunResult result) {
    return Optional.empty();
  }
}
