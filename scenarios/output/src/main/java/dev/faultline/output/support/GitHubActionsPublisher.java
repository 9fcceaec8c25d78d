package dev.faultline.output.support;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Supplier;

/** Passes a command's results to GitHub Actions, if it runs there. */
public final class GitHubActionsPublisher {
  private GitHubActionsPublisher() {}

  /** Prints the annotations, and appends to the summary of the step. */
  public static void publish(
      CliEnvironment environment, Supplier<List<String>> annotations, Supplier<String> summary)
      throws IOException {
    if (!WorkflowCommandEscaper.isNeededWith(environment.variables())) {
      return;
    }
    annotations.get().forEach(environment::annotate);
    String file = environment.variables().get("GITHUB_STEP_SUMMARY");
    if (file != null && !file.isEmpty()) {
      Files.write(
          Path.of(file),
          summary.get().getBytes(StandardCharsets.UTF_8),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
  }
}
