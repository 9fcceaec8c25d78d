package dev.faultline.cli.command.find;

import dev.faultline.campaign.shrink.Effort;
import dev.faultline.cli.support.TimeLimit;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** How much a command spends on making failures small. */
final class ShrinkOptions {
  private static final String RUNS = "--shrink-runs";
  private static final String TIME = "--shrink-time";

  @Option(
      names = RUNS,
      paramLabel = "N",
      description = "how many smaller scenarios are run at most for a failure (default: 60000)")
  private long runs = Effort.USUAL.runs();

  @Option(
      names = TIME,
      paramLabel = "T",
      description = {
        "how long all failures together are made smaller at most, in time",
        "that the processors spend on it (default: 2m)"
      })
  private String time = "2m";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /**
   * What one failure may take if there is no other.
   *
   * @throws ParameterException when that is nothing
   */
  Effort effort() {
    if (runs < 1) {
      throw new ParameterException(
          command.commandLine(), RUNS + ": expected at least 1, got " + runs);
    }
    return new Effort(runs, TimeLimit.of(TIME, time, command));
  }
}
