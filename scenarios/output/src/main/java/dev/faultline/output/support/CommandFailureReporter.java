package dev.faultline.output.support;

import dev.faultline.campaign.HangException;
import dev.faultline.output.fuzz.FuzzFailureFormatter;
import dev.faultline.scenario.ScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Turns what a command has thrown into a message and an exit code. */
public final class CommandFailureReporter {
  private CommandFailureReporter() {}

  /** Prints the message, and returns the exit code. */
  public static int report(Throwable exception, CliEnvironment environment) {
    if (environment.listener().isCancelled()) {
      return ExitCode.UNDECIDED;
    }
    if (exception instanceof ScenarioException) {
      environment.complain(exception.getMessage());
      return ExitCode.BAD_INPUT;
    }
    if (exception instanceof HangException hung) {
      environment.complain("faultline: " + FuzzFailureFormatter.of(hung.hang()).strip());
      return ExitCode.NOT_AS_EXPECTED;
    }
    if (exception instanceof IOException file) {
      environment.complain("faultline: " + FileErrors.explain(file));
      return ExitCode.INTERNAL_ERROR;
    }
    if (exception instanceof OutOfMemoryError) {
      environment.complain(
          "faultline: out of memory; raise the limit with FAULTLINE_JAVA_OPTS=-Xmx4g, or run"
              + " fewer jobs at once (--jobs)");
      return ExitCode.INTERNAL_ERROR;
    }
    String firstLine = exception.toString().lines().findFirst().orElse("");
    environment.complain("faultline: internal error: " + firstLine + saveStackTrace(exception));
    return ExitCode.INTERNAL_ERROR;
  }

  private static String saveStackTrace(Throwable exception) {
    StringWriter stack = new StringWriter();
    exception.printStackTrace(new PrintWriter(stack, true));
    try {
      Path file = Files.createTempFile("faultline-error-", ".txt");
      Files.writeString(file, stack.toString(), StandardCharsets.UTF_8);
      return " (the stack is in " + file + ")";
    } catch (IOException e) {
      return " (its stack could not be written)";
    }
  }
}
