package dev.faultline.cli.command.inspect;

import dev.faultline.campaign.HangException;
import dev.faultline.debugger.DebuggerSession;
import dev.faultline.debugger.HungRunException;
import dev.faultline.debugger.Keyboard;
import dev.faultline.debugger.PlainLinePrompt;
import dev.faultline.debugger.Prompt;
import dev.faultline.debugger.Screen;
import dev.faultline.output.record.AtomicFileWriter;
import dev.faultline.output.record.FilePaths;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.support.HangTimeoutOption;
import dev.faultline.output.support.ScenarioOptions;
import dev.faultline.output.support.SelectedScenario;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code debug} command: steps through a run event by event. */
@Command(
    name = "debug",
    description = {
      "Steps through a run event by event, forward and backward.",
      "You can deliver or drop messages, crash nodes, and save the result as a scenario. 'help'",
      "lists the commands, which can also be piped in."
    },
    exitCodeList = {
      "0:the session ended, whatever the verdict of the run",
      "1:code hung or exited at the start of the run",
      ExitCode.BAD_INPUT_HELP,
      ExitCode.INTERNAL_ERROR_HELP
    },
    footer = {
      "",
      "Examples:",
      "  faultline debug raft/minority-partition --seed 7",
      "  echo 'next violation' | faultline debug raft/flaw-r01-commit-by-counting"
    })
public final class DebugCommand implements Callable<Integer> {
  private static final int DEFAULT_WIDTH = 96;

  private final CliEnvironment environment;
  private final Map<Path, String> saved = new HashMap<>();

  @Mixin private ScenarioOptions options;

  @Mixin private HangTimeoutOption hangTimeout;

  public DebugCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() {
    SelectedScenario selected =
        new SelectedScenario(environment, options, hangTimeout.duration()).reproducing(environment);
    environment.report(selected.diagnosticsForInspection());
    BufferedReader in =
        new BufferedReader(new InputStreamReader(environment.in(), Charset.defaultCharset()));
    boolean typed = environment.in() == System.in && Keyboard.isThere();
    PlainLinePrompt lines = new PlainLinePrompt(in, environment.out(), !typed);
    if (typed) {
      try (Keyboard keyboard = Keyboard.ofProcess(lines)) {
        talk(selected, keyboard, keyboard::width);
      }
    } else {
      talk(selected, lines, () -> DEFAULT_WIDTH);
    }
    return ExitCode.AS_EXPECTED;
  }

  private void talk(SelectedScenario selected, Prompt prompt, IntSupplier width) {
    Screen screen = new Screen(environment.out(), environment.ink(), width);
    try (DebuggerSession session =
        new DebuggerSession(
            selected.scenario(),
            selected.protocols(),
            hangTimeout.duration(),
            screen,
            this::save)) {
      session.talk(prompt);
    } catch (HungRunException atTheStart) {
      throw new HangException(atTheStart.hang());
    }
  }

  /** Saves a scenario. It overwrites only what this session wrote and nobody edited. */
  private String save(String name, String text) throws IOException {
    Path file = Path.of(name);
    try {
      AtomicFileWriter.tryOut(file);
      if (Files.exists(file) && !FilePaths.hasText(file, saved.getOrDefault(file, ""))) {
        throw new FileSystemException(name, null, "the file already exists");
      }
      AtomicFileWriter.write(file, text);
    } catch (IOException e) {
      throw FileErrors.cannotWrite(file, e);
    }
    saved.put(file, text);
    return environment.commandLine(options.classPath(), "run", name);
  }
}
