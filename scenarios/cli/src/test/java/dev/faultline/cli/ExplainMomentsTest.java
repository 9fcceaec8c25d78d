package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.support.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code faultline explain} on a run without a violation, and on a part of a run. */
@Tag("system")
class ExplainMomentsTest {
  private static final String TRIP =
      """
      duration: 1s
      system:
        protocol: saga
        nodes: 3
        config:
          services: [flights, hotels]
          steps:
            - { do: book-flight, undo: cancel-flight, at: flights }
            - { do: book-hotel, undo: cancel-hotel, at: hotels, refuses: 10% }
      workload: { service: orders, clients: 10, rate: 50/s }
      faults: [{ at: 500ms, for: 100ms, crash: { target: hotels } }]
      """;

  private static final String POOL =
      """
      duration: 12s
      system:
        protocol: balancer
        nodes: 5
        config: { health: { check: { interval: 250ms, timeout: 100ms } } }
      workload: { clients: 4, rate: 250/s, work: 10ms, timeout: 1s }
      faults: [{ at: 3s, for: 6s, crash: { target: s1 } }]
      """;

  @TempDir private Path folder;

  private Answer explain(String... options) {
    return explainScenario(TRIP, options);
  }

  private Answer explainScenario(String scenario, String... options) {
    Shell shell = Shell.in(folder);
    Path file = shell.write("scenario.yaml", scenario);
    return shell.run(
        Stream.concat(Stream.of("explain", file.toString()), Stream.of(options))
            .toArray(String[]::new));
  }

  @Test
  void eachListedOptionTellsTheMomentThatItStandsBeside() {
    List<MatchResult> listed =
        Pattern.compile("(--\\w+) (\\d+) +([a-z ]+): (.{10})")
            .matcher(explain().out().split("replay")[0])
            .results()
            .toList();

    assertThat(listed).extracting(each -> each.group(1)).contains("--fault", "--event");
    assertThat(listed)
        .allSatisfy(each ->
            assertThat(
                    explain(each.group(1), each.group(2)).out().lines().findFirst().orElseThrow())
                .contains(each.group(4)));
  }

  @Test
  void anOperationIsToldFromItsRequestToItsAnswer() {
    assertThat(explain("--operation", "0").out())
        .startsWith("OPERATION")
        .containsSubsequence("begins order", "did book-hotel", "gets Answer");
  }

  @Test
  void anEarlyPartOfALongRunIsRecordedByItself() {
    assertThat(explainScenario(POOL, "--set=duration=200s", "--fault=1").out())
        .contains("(lost: down)", "gets ProbeReply", "found s1 healthy");
    assertThat(explainScenario(POOL, "--set=duration=200s", "--operation=7").out())
        .startsWith("OPERATION")
        .isEqualTo(explainScenario(POOL, "--operation=7").out());
  }

  @Test
  void aStorySaysWhereItsRecordingEndsAndStillKnowsOfTheRestart() {
    String fault = "--set=faults=[{ at: 3s, for: 120s, crash: { target: s1 } }]";

    assertThat(explainScenario(POOL, "--set=duration=200s", fault, "--fault=1").out())
        .contains("starts again after 120s", "gives up after 1 s")
        .containsPattern("Events after 9\\d\\.\\d+ s were not recorded");
  }

  @Test
  void anOperationThatTimedOutIsToldAlsoWithoutAHistory() {
    assertThat(explainScenario(POOL, "--set=history=summary", "--operation=763").out())
        .contains("(lost: down)", "gives up after 1 s")
        .isEqualTo(explainScenario(POOL, "--set=history=full", "--operation=763").out());
  }

  @Test
  void anOperationIsFoundInALongRunAlthoughThePreviousOneNeverStarted() {
    String scenario =
        """
        duration: 30s
        history: summary
        system: { protocol: raft, nodes: 3 }
        workload: { clients: 4, rate: 300/s }
        faults: [{ at: 1s, for: 1s, crash: { target: c1 } }]
        checks: [raft]
        """;

    assertThat(explainScenario(scenario, "--operation=289").err()).contains("it never started");
    assertThat(explainScenario(scenario, "--operation=290").out())
        .isEqualTo(explainScenario(scenario, "--set=duration=3s", "--operation=290").out())
        .contains("begins");
  }

  @Test
  void faultsThatDoNotFitAreCounted() {
    String faults =
        IntStream.of(450, 500, 550, 600, 650)
            .mapToObj(at -> "{ at: " + at + "ms, for: 10ms, crash: { target: flights } }")
            .collect(
                Collectors.joining(
                    ", ",
                    "--set=faults=[{ at: 400ms, for: 400ms, crash: { target: hotels } }, ",
                    "]"));

    assertThat(explain(faults, "--fault=1").out())
        .containsSubsequence(
            "flights crashes", "flights crashes", "2 further faults in this period omitted");
  }

  @Test
  void aFaultThatNeverActedIsNotToldAsIfItHad() {
    String faults =
        "--set=faults=[{ at: 0s, crash: { target: s1 } }, { at: 1s, for: 1s, pause: { target: s1 } }]";

    assertThat(explainScenario(POOL, "--set=duration=3s", faults, "--fault=2").out())
        .contains("never acted: the target was down")
        .doesNotContain("pauses");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--fault=2 | --fault 2: expected a number from 1 to 1",
        "--operation=-1 | --operation -1: expected a number from 0 to",
        "--event=0 | --event 0: expected a number from 1 to",
        "--fault=1 --event=9 | give only one of"
      })
  void aPartThatTheRunLacksIsRefused(String options, String message) {
    Answer answer = explain(options.split(" "));

    assertThat(answer.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains(message);
  }
}
