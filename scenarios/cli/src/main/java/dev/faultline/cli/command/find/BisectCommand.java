package dev.faultline.cli.command.find;

import dev.faultline.bisect.Bisection;
import dev.faultline.bisect.Bisection.Answer;
import dev.faultline.bisect.Git;
import dev.faultline.bisect.Trial;
import dev.faultline.bisect.WorkTree;
import dev.faultline.execution.DeterminismCheckJvm;
import dev.faultline.execution.JavaExecutable;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.terminal.Rows;
import dev.faultline.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code bisect} command: finds the commit that introduced a failure. */
@Command(
    name = "bisect",
    description = {
      "Finds the commit that introduced a failure, with 'git bisect run'.",
      "It works in a temporary worktree and does not touch your checkout."
    },
    exitCodeList = {
      "0:the commit was found",
      "2:undecided, for example because commits had to be skipped",
      "4:the failure does not occur at the bad revision, or also occurs at the good one",
      ExitCode.BAD_INPUT_HELP,
      ExitCode.INTERNAL_ERROR_HELP
    },
    footer = {
      "",
      "Examples:",
      "  faultline bisect failures/two-leaders --good v1.2 --build 'mvn -q -B compile' \\",
      "      --classpath target/classes",
      "  ./faultline bisect graveyard/lost-write.yaml        in a checkout of Faultline itself"
    })
public final class BisectCommand implements Callable<Integer> {
  private final CliEnvironment environment;

  @Parameters(
      paramLabel = "FAILURE",
      description = "a minimal scenario, or the folder of a recorded run or failure")
  private String failure;

  @Option(
      names = "--bad",
      paramLabel = "REV",
      description = "a revision that shows the failure (default: HEAD)")
  private String bad = "HEAD";

  @Option(
      names = "--good",
      paramLabel = "REV",
      description =
          "a revision without the failure (default: found by going back 1, 2, 4, ... commits)")
  private @Nullable String good;

  @Option(
      names = "--build",
      paramLabel = "CMD",
      description =
          "shell command that builds a revision; runs in the worktree's copy of the current"
              + " folder")
  private @Nullable String build;

  @Mixin private ClassPathOption classPath;

  public BisectCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException {
    Path here = environment.folder().toRealPath();
    Path scenario = environment.findScenario(failure).toRealPath();
    Git repository = Git.around(here);
    String newest = repository.commit(bad);
    Optional<String> oldest =
        good == null ? Optional.empty() : Optional.of(repository.commit(good));
    if (bad.equals("HEAD") && repository.isChanged()) {
      environment.warn("uncommitted changes are ignored");
    }
    environment.interruption().listen();
    try (WorkTree tree = WorkTree.of(repository, newest)) {
      Trial trial = trial(scenario, here, tree);
      return report(bisection(tree, trial).find(newest, oldest));
    }
  }

  private Trial trial(Path scenario, Path here, WorkTree tree) {
    Optional<String> path = classPath.path().map(each -> tree.counterparts(here, each));
    List<String> program = program(here, tree);
    if (program.stream().noneMatch(tree::holdsPartOf)
        && path.stream().noneMatch(tree::holdsPartOf)) {
      throw new ScenarioException(
          "bisect: no code from this repository would run; pass --classpath and --build");
    }
    return new Trial(scenario, tree.counterpart(here), program, Optional.ofNullable(build), path);
  }

  /**
   * Returns the command that starts Faultline in the worktree: the worktree's copy of the launcher
   * that started this process, or else a {@code java} command.
   */
  private List<String> program(Path here, WorkTree tree) {
    Path launcher = tree.counterpart(here.resolve(environment.command()).normalize());
    return tree.holdsPartOf(launcher.toString()) && Files.isExecutable(launcher)
        ? List.of(launcher.toString())
        : java(tree.counterparts(here, System.getProperty("java.class.path")));
  }

  /** Returns a java command that starts Faultline, tuned for fast startup. */
  private static List<String> java(String path) {
    return List.of(
        JavaExecutable.PATH,
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "--enable-native-access=ALL-UNNAMED",
        "-Dslf4j.internal.verbosity=ERROR",
        "-cp",
        path,
        DeterminismCheckJvm.MAIN);
  }

  private Bisection bisection(WorkTree tree, Trial trial) {
    return new Bisection(
        tree,
        trial,
        check -> {
          List<String> step = new ArrayList<>(java(System.getProperty("java.class.path")));
          step.addAll(BisectStepCommand.arguments(trial, check));
          return step;
        },
        line -> environment.print("  " + environment.ink().legible(line) + "\n"),
        environment::isCancelled);
  }

  private int report(Answer answer) {
    Rows rows = new Rows(environment.ink()).gap();
    int code =
        switch (answer) {
          case Answer.First(String commit) -> {
            rows.row("came with", commit);
            yield ExitCode.AS_EXPECTED;
          }
          case Answer.OneOf(List<String> commits) -> {
            rows.row("came with one of", commits);
            yield ExitCode.UNDECIDED;
          }
          case Answer.None(String why) -> {
            rows.row("no answer", why);
            yield environment.isCancelled() ? ExitCode.UNDECIDED : ExitCode.NOTHING_MATCHED;
          }
        };
    environment.out().print(rows);
    return code;
  }
}
