package dev.faultline.cli.support;

import dev.faultline.values.Durations;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Reads limits of time as people type them: a time above 0. */
public final class TimeLimit {
  private TimeLimit() {}

  /**
   * Reads one.
   *
   * @throws IllegalArgumentException when something else was given
   */
  public static Duration parse(String text) {
    Duration limit = Durations.parse(text);
    if (limit.isZero()) {
      throw new IllegalArgumentException("expected a time above 0, got '" + text + "'");
    }
    return limit;
  }

  /**
   * Reads the one of an option.
   *
   * @throws ParameterException when something else was given
   */
  public static Duration of(String option, String text, CommandSpec command) {
    try {
      return parse(text);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command.commandLine(), option + ": " + e.getMessage(), e);
    }
  }
}
