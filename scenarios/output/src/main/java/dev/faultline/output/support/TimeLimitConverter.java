package dev.faultline.output.support;

import dev.faultline.values.Durations;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Parses time limits, which are positive durations. */
public final class TimeLimitConverter {
  private TimeLimitConverter() {}

  /** Parses a positive duration, or throws {@link IllegalArgumentException}. */
  public static Duration parse(String text) {
    Duration limit = Durations.parse(text);
    if (limit.isZero()) {
      throw new IllegalArgumentException("expected a time above 0, got '" + text + "'");
    }
    return limit;
  }

  /** Parses an option's value as a positive duration, or throws {@link ParameterException}. */
  public static Duration of(String option, String text, CommandSpec command) {
    try {
      return parse(text);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command.commandLine(), option + ": " + e.getMessage(), e);
    }
  }
}
