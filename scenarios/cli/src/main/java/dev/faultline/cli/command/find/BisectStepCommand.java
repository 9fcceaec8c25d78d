package dev.faultline.cli.command.find;

import dev.faultline.bisect.Bisection;
import dev.faultline.bisect.Outcome;
import dev.faultline.bisect.Trial;
import dev.faultline.output.support.CliEnvironment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The hidden command that {@code git bisect run} calls to test the checked-out commit. */
@Command(
    name = BisectStepCommand.NAME,
    hidden = true,
    description = "Tests one revision for 'bisect'.")
public final class BisectStepCommand implements Callable<Integer> {
  public static final String NAME = "bisect-step";

  private final CliEnvironment environment;

  @Option(names = "--failure", required = true, description = "the scenario file")
  private Path failure;

  @Option(names = "--check", required = true, description = "the check that fails")
  private String check;

  @Option(names = "--folder", required = true, description = "where to build and run")
  private Path folder;

  @Option(names = "--build", description = "a shell command")
  private @Nullable String build;

  @Option(names = "--classpath", description = "the class path of custom protocols")
  private @Nullable String classPath;

  @Parameters(
      paramLabel = "PROGRAM",
      arity = "1..*",
      description = "the command that starts Faultline")
  private List<String> program;

  public BisectStepCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  /** Returns the arguments that run this command for the given trial and check. */
  static List<String> arguments(Trial trial, String check) {
    List<String> arguments =
        new ArrayList<>(List.of(NAME, "--failure", trial.failure().toString()));
    arguments.addAll(List.of("--check", check, "--folder", trial.folder().toString()));
    trial.build().ifPresent(command -> arguments.addAll(List.of("--build", command)));
    trial.classPath().ifPresent(path -> arguments.addAll(List.of("--classpath", path)));
    arguments.add("--");
    arguments.addAll(trial.program());
    return arguments;
  }

  @Override
  public Integer call() {
    Trial trial =
        new Trial(
            failure, folder, program, Optional.ofNullable(build), Optional.ofNullable(classPath));
    try {
      Outcome outcome = trial.outcome().about(check);
      environment.out().println(Bisection.told(outcome));
      return Bisection.code(outcome);
    } catch (IOException | RuntimeException e) {
      environment.complain("faultline: " + e);
      return Bisection.GIVE_UP;
    }
  }
}
