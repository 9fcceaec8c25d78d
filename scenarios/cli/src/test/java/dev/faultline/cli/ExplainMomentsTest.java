package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.cli.support.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code faultline explain} on a run without a violation, and on a part of a run. */
class ExplainMomentsTest {
  @TempDir private Path folder;

  private Answer explain(String... options) {
    return Shell.in(folder)
        .run(
            Stream.concat(
                    Stream.of(
                        "explain",
                        "saga/book-a-trip",
                        "--set=duration=1s",
                        "--set=checks=[saga]",
                        "--set=faults=[{ at: 500ms, for: 100ms, crash: { target: hotels } }]"),
                    Stream.of(options))
                .toArray());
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
