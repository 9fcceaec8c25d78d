package dev.faultline.reports.page;

import dev.faultline.reports.story.ExplanationBuilder;
import java.util.Optional;

/**
 * A run serialized for the page in a few megabytes, so that its recording can be released.
 *
 * @param program name and version of the program that ran it
 * @param json the run as a JSON object
 */
public record PackedRun(String program, String json) {
  /** Serializes a run that shares the page's size budget with {@code share - 1} other runs. */
  public static PackedRun of(PageRun run, int share) {
    boolean hangs =
        run.account()
            .violation()
            .filter(v -> v.check().equals(ExplanationBuilder.HANG))
            .isPresent();
    // The run without faults, which service levels may need, could hang too.
    return of(run, share, !hangs);
  }

  /**
   * Serializes a failure that a campaign found. Its page omits the service levels, which may need a
   * second simulation, if they say nothing about the violation.
   */
  public static PackedRun ofFinding(PageRun run, int share) {
    return switch (run.story().opening()) {
      case FACTS, OPERATIONS, EXCEPTION -> of(run, share, false);
      case OUTAGE, LOAD, FAULTS, MOMENT -> of(run, share);
    };
  }

  /**
   * Returns a copy with the likelihood of its failure.
   *
   * @param runPassing the command that runs the nearest passing run
   * @param forkAsFound the command that analyses a campaign's failure as it was before shrinking
   */
  public PackedRun with(
      Likelihood likelihood, Optional<String> runPassing, Optional<String> forkAsFound) {
    String members = JsonValues.text(new Analysis(likelihood, runPassing, forkAsFound));
    return new PackedRun(
        program, json.substring(0, json.length() - 1) + "," + members.substring(1));
  }

  record Analysis(
      Likelihood likelihood, Optional<String> runPassing, Optional<String> forkAsFound) {}

  private static PackedRun of(PageRun run, int share, boolean hasServiceLevels) {
    return new PackedRun(
        run.program(), JsonValues.text(RunPageDataBuilder.of(run, share, hasServiceLevels)));
  }
}
