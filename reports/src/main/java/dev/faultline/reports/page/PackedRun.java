package dev.faultline.reports.page;

/**
 * A run serialized for the page in a few megabytes, so that its recording can be released.
 *
 * @param program name and version of the program that ran it
 * @param json the run as a JSON object
 */
public record PackedRun(String program, String json) {
  /** Serializes a run that shares the page's size budget with {@code share - 1} other runs. */
  public static PackedRun of(PageRun run, int share) {
    return new PackedRun(run.program(), JsonValues.text(RunPageDataBuilder.of(run, share)));
  }
}
