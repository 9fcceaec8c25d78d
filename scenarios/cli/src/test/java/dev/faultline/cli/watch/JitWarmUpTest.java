package dev.faultline.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.cli.Commands;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.CommandListener;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.InterruptHandler;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.simulation.Protocol;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class JitWarmUpTest implements InterruptHandler {
  private static final List<String> COMMAND = List.of("run", "a.yaml");
  private static final Duration BUDGET = Duration.ofDays(1);

  @TempDir private Path folder;
  private final StringWriter printed = new StringWriter();
  private final List<List<String>> commands = new ArrayList<>();
  private CliEnvironment environment;
  private volatile boolean pressedCtrlC;

  @BeforeEach
  void createEnvironment() {
    PrintWriter terminal = new PrintWriter(printed);
    environment =
        new CliEnvironment(
            InputStream.nullInputStream(),
            terminal,
            terminal,
            TerminalStyle.PLAIN,
            false,
            Optional.of(Path.of("../library")),
            folder,
            "faultline",
            "9.9",
            Map.of(),
            this,
            CommandListener.NONE);
  }

  @Override
  public void listen() {}

  @Override
  public boolean happened() {
    return pressedCtrlC;
  }

  /** Runs a command as the watch does, and then the warm-up until {@code stopped} returns true. */
  private void runAndWarmUp(
      JitWarmUp warmUp, Application application, List<String> arguments, BooleanSupplier stopped) {
    WatchedFiles files = new WatchedFiles(List.of());
    try (WatchedRun run = new WatchedRun(environment, files, Set.of(), Optional.empty())) {
      run.execute(application, arguments);
      printed.getBuffer().setLength(0);
      warmUp.runAfter(run, stopped);
    }
  }

  private void runAndWarmUp(
      Application application, List<String> arguments, BooleanSupplier stopped) {
    runAndWarmUp(
        new JitWarmUp(environment, application, arguments, BUDGET),
        application,
        arguments,
        stopped);
  }

  private int succeed(CliEnvironment nested, List<String> arguments) {
    nested.listener().onFigures(LinkedHashMap::new);
    commands.add(arguments);
    return ExitCode.AS_EXPECTED;
  }

  private String scenario() throws IOException {
    return Files.writeString(folder.resolve("a.yaml"), "duration: 1s\nsystem: { protocol: raft }\n")
        .toString();
  }

  @Test
  void aChangeEndsTheRunsAndTheRestFollowLater() {
    JitWarmUp warmUp = new JitWarmUp(environment, this::succeed, COMMAND, BUDGET);
    runAndWarmUp(warmUp, this::succeed, COMMAND, () -> commands.size() >= 3);
    assertThat(commands).hasSize(3);

    runAndWarmUp(warmUp, this::succeed, COMMAND, () -> false);
    assertThat(commands).hasSize(JitWarmUp.RUNS).containsOnly(COMMAND);
  }

  @Test
  void aChangeCancelsARunThatDoesNotReadTheChangedFile() throws IOException {
    Path file = Path.of(scenario());
    List<Boolean> cancellations = new ArrayList<>();
    Application application =
        (nested, arguments) -> {
          if (nested.listener().temporaryOutput().isPresent()) {
            cancellations.add(isInterruptedAfterDeleting(file));
            return ExitCode.UNDECIDED;
          }
          pressedCtrlC = !commands.isEmpty(); // in the second visible run
          nested.listener().onScenario(file);
          return succeed(nested, arguments);
        };
    try (ReportServer server = new ReportServer(0)) {
      new WatchLoop(environment, server, List.of(), false, false)
          .run(application, COMMAND, new JitWarmUp(environment, application, COMMAND, BUDGET));
    }

    assertThat(cancellations).containsExactly(true);
  }

  private static boolean isInterruptedAfterDeleting(Path file) {
    try {
      Files.delete(file);
      return new CountDownLatch(1).await(1, TimeUnit.MINUTES);
    } catch (InterruptedException e) {
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void nothingIsRepeatedWithoutABudget() {
    JitWarmUp warmUp = new JitWarmUp(environment, this::succeed, COMMAND, Duration.ZERO);
    runAndWarmUp(warmUp, this::succeed, COMMAND, () -> false);

    assertThat(commands).hasSize(1);
  }

  @Test
  void anInternalErrorIsNotRepeated() {
    runAndWarmUp(
        (nested, arguments) -> {
          int code = succeed(nested, arguments);
          return commands.size() < 2 ? code : ExitCode.INTERNAL_ERROR;
        },
        COMMAND,
        () -> false);

    assertThat(commands).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"run", "compare --with network.latency=2ms"})
  void aCommandWithTheUsersCodeIsNotRepeated(String command) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
    Path services = Files.createDirectories(folder.resolve("classes/META-INF/services"));
    Files.writeString(services.resolve(Protocol.class.getName()), "");
    arguments.addAll(
        List.of(scenario(), "--watch", "--no-files", "-cp=" + folder.resolve("classes")));
    runAndWarmUp(
        (nested, words) ->
            nested.listener().temporaryOutput().isEmpty()
                ? Commands.run(nested, words)
                : succeed(nested, words),
        arguments,
        () -> false);

    assertThat(commands).containsOnly(JitWarmUp.SAMPLE);
  }

  @Test
  void aScenarioThatNowHasTheUsersCodeEndsTheRuns() {
    runAndWarmUp(
        (nested, arguments) -> {
          if (!commands.isEmpty()) {
            assertThatThrownBy(nested.listener()::onUserCode).isInstanceOf(ScenarioException.class);
            commands.add(arguments);
            return ExitCode.BAD_INPUT;
          }
          return succeed(nested, arguments);
        },
        COMMAND,
        () -> false);

    assertThat(commands).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"false, a", "true, raft-minority-partition"})
  void aRunPrintsNothingAndWritesOnlyToAFolderThatIsThenDeleted(boolean hasUserCode, String name)
      throws IOException {
    Path out = folder.resolve("out");
    List<Path> reports = new ArrayList<>();
    runAndWarmUp(
        (nested, arguments) -> {
          Optional<Path> temporary = nested.listener().temporaryOutput();
          if (temporary.isEmpty()) {
            if (hasUserCode) {
              nested.listener().onUserCode();
            }
            return succeed(nested, arguments);
          }
          int code = Commands.run(nested, arguments);
          temporary
              .map(each -> each.resolve(name + "/seed-1/report.html"))
              .filter(Files::exists)
              .ifPresent(reports::add);
          return code;
        },
        List.of("run", scenario(), "--watch", "--out=" + out),
        () -> !reports.isEmpty());

    assertThat(printed.toString()).isEmpty();
    assertThat(reports).singleElement().satisfies(report -> assertThat(report).doesNotExist());
    assertThat(out).doesNotExist();
  }
}
