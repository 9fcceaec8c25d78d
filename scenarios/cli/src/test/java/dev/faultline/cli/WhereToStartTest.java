package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scenarios that {@code list} and the other commands suggest to a user who knows none. */
class WhereToStartTest {
  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder).concise();
    for (String name :
        List.of(
            "file-lock/flaw-l05-no-owner-check",
            "file-lock/stale",
            "raft/add-server",
            "raft/bridge",
            "raft/minority-partition",
            "saga/book-a-trip",
            "two-phase-commit/bank-under-chaos")) {
      shell.write("library/" + name + ".yaml", "about: Something happens.");
    }
  }

  @Test
  void eachProtocolHasOneLineWithTheFirstExampleThatIsNoFlaw() {
    Answer answer = shell.run("list", "scenarios");

    assertThat(answer.code()).isZero();
    assertThat(answer.out())
        .isEqualTo(
            """
              protocol            scenarios  start with
              file-lock                   2  file-lock/stale
              raft                        3  raft/minority-partition
              saga                        1  saga/book-a-trip
              two-phase-commit            1  two-phase-commit/bank-under-chaos
            """);
    assertThat(answer.err()).contains("'./faultline list scenarios PROTOCOL'", "--verbose");
  }

  @Test
  void verboseDescribesEveryScenario() {
    Answer answer = shell.run("list", "scenarios", "--verbose");

    assertThat(answer.out().lines()).hasSize(7).allMatch(line -> line.endsWith("happens."));
    assertThat(Shell.in(folder).run("list", "scenarios")).isEqualTo(answer);
  }

  @Test
  void aQueryDescribesItsScenarios() {
    assertThat(shell.run("list", "scenarios", "raft").out().lines())
        .hasSize(3)
        .allMatch(line -> line.matches("  raft/\\S+ +Something happens\\."));
  }

  @Test
  void anEmptyLibraryHasNoSummary() {
    assertThat(Shell.in(folder.resolve("empty")).concise().run("list", "scenarios"))
        .isEqualTo(new Answer(4, "", ""));
  }

  @ParameterizedTest
  @CsvSource({"run, raft", "fuzz, raft", "sweep, Raft", "show, raft/"})
  void aProtocolInPlaceOfAScenarioGetsAStart(String command, String protocol) {
    assertThat(shell.run(command, protocol))
        .isEqualTo(
            new Answer(
                64,
                "",
                protocol
                    + ": is a protocol, not a scenario; start with raft/minority-partition, or list"
                    + " more: ./faultline list scenarios raft\n"));
  }

  @Test
  void anAliasGetsTheExampleOfItsConcept() {
    assertThat(shell.run("run", "2pc"))
        .isEqualTo(
            new Answer(
                64,
                "",
                "2pc: is not a scenario; for two-phase commit, start with"
                    + " two-phase-commit/bank-under-chaos, or list more: ./faultline list scenarios"
                    + " 2pc\n"));
  }

  @Test
  void aProtocolWithoutScenariosGetsItsDescription() {
    Answer answer = shell.run("run", "program");

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).contains("./faultline list protocols program").hasLineCount(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"./saga", "../saga", "saga.yaml", "nonsense"})
  void anythingElseIsAMissingFile(String argument) {
    assertThat(shell.run("run", argument).err()).startsWith(argument + ": there is no such file");
  }
}
