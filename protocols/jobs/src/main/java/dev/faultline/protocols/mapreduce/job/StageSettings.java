package dev.faultline.protocols.mapreduce.job;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Inline;
import dev.faultline.values.Require;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** One stage of a job, as a scenario states it. */
public record StageSettings(
    @About("The name of the stage.") String name,
    @About("What it reads: [input], or the names of other stages.") List<String> from,
    @About(
            "Whether each task maps the partition with its own number, instead of reducing a shuffle of all partitions.")
        boolean narrow,
    @About("The number of tasks after a shuffle; 1 to 100000, by default mapreduce.job.reduces.")
        Optional<Integer> tasks,
    @About("The job whose map or reduce function the stage applies; by default job.function.")
        Optional<String> function,
    @Inline TaskCost cost) {
  static final String INPUT = "input";
  private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_-]{0,62}");

  @Defaults public static final StageSettings DEFAULT = of("", List.of(), TaskCost.DEFAULT);

  public StageSettings {
    from = List.copyOf(from);
    tasks.ifPresent(count -> Require.between("tasks", count, 1, JobSettings.MAX_TASKS));
  }

  static StageSettings of(String name, List<String> from, TaskCost cost) {
    return new StageSettings(name, from, false, Optional.empty(), Optional.empty(), cost);
  }

  static void requireName(String what, String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          what
              + ": expected a letter and up to 62 more letters, digits, hyphens or underscores, got '"
              + name
              + "'");
    }
  }

  StageDependency dependency() {
    if (from.contains(INPUT)) {
      return StageDependency.INPUT;
    }
    return narrow ? StageDependency.NARROW : StageDependency.SHUFFLE;
  }
}
