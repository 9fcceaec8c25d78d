package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.testkit.ProbeProtocol;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Help, and what a wrong command line is answered with. */
class UsageTest {
  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "run", "fuzz", "explore", "merge", "replay", "compare", "sweep", "tolerates"})
  void everyHelpHasAnExampleAndTheExitCodes(String command) {
    Answer answer = command.isEmpty() ? shell.run("-h") : shell.run(command, "--help");

    assertThat(answer.code()).isZero();
    assertThat(answer.out())
        .containsPattern("\nExamples?:\n  .*faultline " + command)
        .contains(
            """
            Exit codes:
              0    ended as expected
              1    did not end as expected
              2    undecided: a limit was hit, a check gave up, or nothing happened
              3    nondeterminism detected: the same seed gave a different run
              4    nothing matched
              64   bad usage or bad scenario
              70   internal error, or results that could not be written
            """);
    assertThat(answer.out().lines()).allMatch(line -> line.length() <= 96);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"list", "validate", "debug", "show", "new", "schema", "generate-completion"})
  void aCommandWithoutAVerdictListsNoneAmongItsExitCodes(String command) {
    Answer answer = shell.run(command, "--help");

    assertThat(answer.code()).isZero();
    assertThat(answer.out())
        .containsPattern("\nExamples?:\n  .*faultline " + command)
        .containsSubsequence("Exit codes:\n  0 ", "\n  64 ", "\n  70 ")
        .doesNotContain("as expected");
    assertThat(answer.out().lines()).allMatch(line -> line.length() <= 96);
  }

  @Test
  void theVersionNamesTheCommit() {
    assertThat(shell.run("--version").out()).isEqualTo("faultline 9.9+abc1234\n");
  }

  static Stream<Arguments> mistakes() {
    return Stream.of(
        mistake("", "expected a command ('./faultline --help' explains)"),
        mistake("rum x", "there is no command 'rum'; did you mean 'run'? ('./faultline --help'"),
        mistake("run x --sed 3", "there is no option '--sed'; did you mean '--seed'? ('./faultl"),
        mistake("explain --bin node", "'--bin' is an option of test, run and fuzz; this command"),
        mistake("run x --zzzzzzz", "there is no option '--zzzzzzz' ('./faultline run --help' expl"),
        mistake(
            "run",
            "missing required parameter: 'SCENARIO' or --bin ('./faultline run --help' explains"),
        mistake(
            "show x y", "'y' is an unexpected extra argument ('./faultline show --help' explains)"),
        mistake(
            "run x --seed abc",
            "invalid value for option '--seed': expected a whole number of 64 bits, got 'abc'"),
        mistake("run x --seed", "missing required parameter for option '--seed' (N) ('./faultline"),
        mistake(
            "list fauls",
            "expected protocols, services, faults, checks or scenarios, got 'fauls'; did you mean"
                + " 'faults'? ('./faultline list --help' explains)"),
        mistake(
            "new scenari x",
            "expected scenario, protocol or program, got 'scenari'; did you mean 'scenario'?"
                + " ('./faultline"));
  }

  private static Arguments mistake(String command, String line) {
    return Arguments.of(command, line);
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void aMistakeIsAnsweredInOneLine(String command, String line) {
    Answer answer = shell.run(command.isEmpty() ? new String[0] : command.split(" "));

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.out()).isEmpty();
    assertThat(answer.err()).startsWith("faultline: " + line).hasLineCount(1);
  }

  @Test
  void aScenarioThatIsNowhereSuggestsTheNearestOfTheLibrary() {
    shell.write("library/raft/minority-partition.yaml", "name: x");
    Answer answer = shell.run("run", "raft/minority-partitoin");

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err())
        .isEqualTo(
            "raft/minority-partitoin: there is no such file and no such library scenario; did you"
                + " mean 'raft/minority-partition'?\n");
  }

  @Test
  void aFolderWithoutARunIsNoScenario() {
    Answer answer = shell.run("replay", folder.toString());

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err())
        .isEqualTo(
            folder
                + ": expected a scenario file, a recorded run or a failure, got a folder without"
                + " scenario.yaml, minimal.yaml, found.yaml\n");
  }

  @Test
  void aClassPathWithoutTheProtocolIsOneLine() {
    Path scenario = shell.scenario(ProbeProtocol.Behaviour.SOUND);
    Answer answer =
        shell.run("run", scenario.toString(), "--classpath", folder.resolve("library").toString());
    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err())
        .isEqualTo("--classpath: there is no file '" + folder.resolve("library") + "'\n");

    Answer without = shell.run("run", scenario.toString());
    assertThat(without.code()).isEqualTo(64);
    assertThat(without.out()).isEmpty();
    assertThat(without.err())
        .startsWith(scenario + ":3:21: system.protocol: expected a protocol on the class path")
        .endsWith("got 'probe'\n");
  }

  @Test
  void aClassPathThatGivesNoProtocolSaysWhy() {
    Path scenario = shell.scenario(ProbeProtocol.Behaviour.SOUND);
    Path broken = shell.write("broken.jar", "PK");

    assertThat(shell.run("run", scenario.toString(), "-cp", folder.toString()))
        .isEqualTo(
            new Answer(
                64,
                "",
                "--classpath "
                    + folder
                    + ": provides no protocol, because it has no file"
                    + " META-INF/services/dev.faultline.simulation.Protocol or"
                    + " META-INF/services/dev.faultline.protocols.balancer.policy.PolicyProvider or"
                    + " META-INF/services/dev.faultline.protocols.mapreduce.job.MapReduceJob\n"));
    assertThat(shell.run("run", scenario.toString(), "-cp", broken.toString()))
        .isEqualTo(
            new Answer(
                64,
                "",
                "--classpath: '" + broken + "' is neither a folder nor a jar that can be read\n"));
  }

  @Test
  void aProtocolThatCannotBeMadeIsOneLine() {
    shell.write("broken/META-INF/services/dev.faultline.simulation.Protocol", "no.such.Class");
    Answer answer =
        shell.run("list", "protocols", "--classpath", folder.resolve("broken").toString());

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).contains("no.such.Class").hasLineCount(1);
  }

  @Test
  void helpHasColoursWhereTheTerminalHasThem() {
    assertThat(shell.run("--help").out()).doesNotContain("\u001b");
    assertThat(shell.with(new TerminalStyle(true, true)).run("--help").out()).contains("\u001b[");
  }

  @Test
  void theCompletionScriptKnowsTheCommands() {
    Answer answer = shell.run("generate-completion");

    assertThat(answer.code()).isZero();
    assertThat(answer.out())
        .startsWith("#!/usr/bin/env bash")
        .contains("complete -F _complete_faultline")
        .containsPattern("run .*fuzz .*replay .*shrink .*bisect .*list .*new .*generate-completion")
        .contains("--keep-going");
  }

  @Test
  void hiddenCommandsAreNotSuggested() {
    assertThat(shell.run("canery").err()).contains("no command 'canery'").doesNotContain("canary");
  }

  @Test
  void aUsageErrorOfANestedCommandPointsToItsOwnHelp() {
    assertThat(shell.run("import", "traces").err()).contains("faultline import traces --help");
  }
}
