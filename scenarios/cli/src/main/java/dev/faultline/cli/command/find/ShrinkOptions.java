package dev.faultline.cli.command.find;

import dev.faultline.campaign.shrink.ShrinkLimits;
import dev.faultline.output.support.TimeLimitConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that limit the effort spent on shrinking. */
final class ShrinkOptions {
  private static final String RUNS = "--shrink-runs";
  private static final String TIME = "--shrink-time";

  @Option(
      names = RUNS,
      paramLabel = "N",
      description = "the maximum number of candidate scenarios to run per failure (default: 60000)")
  private long runs = ShrinkLimits.USUAL.runs();

  @Option(
      names = TIME,
      paramLabel = "T",
      description =
          "the total CPU time limit for shrinking all failures; wall-clock time for programs (default: 2m)")
  private String time = "2m";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** Returns the shrinking limits; throws {@link ParameterException} if one is not positive. */
  ShrinkLimits effort() {
    if (runs < 1) {
      throw new ParameterException(
          command.commandLine(), RUNS + ": expected at least 1, got " + runs);
    }
    return new ShrinkLimits(runs, TimeLimitConverter.of(TIME, time, command));
  }
}
