package dev.faultline.laws;

import dev.faultline.cli.InProcess;
import dev.faultline.cli.InProcess.Done;
import dev.faultline.junit.Simulations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;

/**
 * The ways in which CI runs a scenario. The campaigns do not include the scenario's own seed. The
 * action only calls the commands, and {@code ActionTest} shows that it keeps their exit codes.
 */
enum Frontend {
  RUN("run"),
  FUZZ("fuzz", "--seeds", "2..3", "--no-shrink", "--jobs", "1"),
  SWEEP("sweep", "--seeds", "1", "--jobs", "1"),
  COMPARE("compare", "--with", "about=variant"),
  JUNIT(),
  JUNIT_CAMPAIGN();

  private final List<String> command;

  Frontend(String... command) {
    this.command = List.of(command);
  }

  boolean isCommand() {
    return !command.isEmpty();
  }

  /** Runs a scenario whose own seed is 1. A failed JUnit test has the exit code 1. */
  Done run(Path scenario, String... overrides) {
    if (!isCommand()) {
      return test(Simulations.of(scenario).with(overrides));
    }
    List<String> words = new ArrayList<>(command);
    words.addAll(List.of(scenario.toString(), "--no-files"));
    for (String override : overrides) {
      words.addAll(List.of("--set", override));
    }
    Done done = InProcess.runConcise(words.toArray(String[]::new));
    return new Done(done.exit(), done.output().replaceAll("\\s+", " "));
  }

  private Done test(Simulations simulations) {
    Simulations seeds =
        this == JUNIT ? simulations.seeds(1) : simulations.swarm(true).from(2).seeds(2);
    try {
      for (DynamicTest test : seeds.tests().toList()) {
        test.getExecutable().execute();
      }
      return new Done(0, "");
    } catch (AssertionError failed) {
      return new Done(1, failed.toString().replaceAll("\\s+", " "));
    } catch (Throwable broken) {
      throw new IllegalStateException(broken);
    }
  }
}
