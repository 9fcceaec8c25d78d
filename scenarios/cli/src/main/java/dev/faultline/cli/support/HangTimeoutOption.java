package dev.faultline.cli.support;

import dev.faultline.cli.fuzz.FailureText;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** How long a command waits for code that may never return. */
public final class HangTimeoutOption {
  private static final String NAME = FailureText.HANG_AFTER;

  @Option(
      names = NAME,
      paramLabel = "T",
      description = {
        "a handler or a check that works or waits this long never returns,",
        "and is a failure (default: 10s)"
      })
  private String text = "10s";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /**
   * Time that the code has for itself, above 0.
   *
   * @throws ParameterException when something else was given
   */
  public Duration duration() {
    return TimeLimit.of(NAME, text, command);
  }
}
