package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The gates {@code facts} and {@code messages}. */
class CountGatesTest {
  /** One transaction at two participants. */
  private static final String COMMIT =
      """
      duration: 1s
      system: { protocol: two-phase-commit, nodes: 3 }
      operations: [{ at: 1ms, client: c1, update: { write: [k1, k2], value: v1 } }]
      """;

  @TempDir private Path folder;

  private JsonNode result(String... settings) {
    return JsonMapper.shared()
        .readTree(Shell.in(folder).runText(COMMIT, List.of("--json"), settings).out());
  }

  private static JsonNode check(JsonNode result, String name) {
    return result
        .get("checks")
        .valueStream()
        .filter(check -> check.get("name").asString().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** The probes of the recovery phase would raise both counts. */
  @ParameterizedTest
  @CsvSource({"facts, VotedYes", "messages, Prepare"})
  void countsOneTypeInTheFaultPhase(String gate, String type) {
    String checks = "checks=[{ " + gate + ": { " + type + ": '%s' } }]";

    assertThat(Verdicts.of(result(checks.replace("%s", ">= 2")))).isEqualTo("pass");
    assertThat(Verdicts.of(result(checks.replace("%s", "<= 2")))).isEqualTo("pass");
    for (String missed : List.of("> 2", "< 2")) {
      JsonNode result = result(checks.replace("%s", missed));
      assertThat(Verdicts.of(result)).isEqualTo("violation");
      assertThat(check(result, gate + "." + type).get("verdict").asString()).isEqualTo("violation");
      assertThat(result.toString()).contains(type + " " + gate + ": 2, expected " + missed);
    }
  }

  @Test
  void aLostMessageCounts() {
    JsonNode result =
        result(
            "faults=[{ at: 0s, drop: { from: n1, to: n3, message: Decision } }]",
            "checks=[{ messages: { Decision: '> 2' } }]");

    assertThat(Verdicts.of(result)).isEqualTo("pass");
  }

  @Test
  void countingLeavesTheFingerprintUnchanged() {
    JsonNode counted =
        result(
            "checks=[two-phase-commit, { facts: { VotedYes: '> 0' } }, { messages: { Prepare: '> 0' } }]");
    JsonNode plain = result("checks=[two-phase-commit]");

    assertThat(counted.required("fingerprint")).isEqualTo(plain.required("fingerprint"));
  }

  @ParameterizedTest
  @CsvSource({">= 1, pass", "<= 0, violation", ">= 9, undecided", "<= 9, undecided"})
  void aRunThatStoppedEarlyGivesOnlyALowerBound(String limit, String verdict) {
    JsonNode result =
        result(
            "system.flaw=T20",
            "faults=[{ at: 0s, for: 100ms, crash: { target: n3 } }]",
            "checks=[two-phase-commit, { messages: { Prepare: '" + limit + "' } }]");

    assertThat(check(result, "messages.Prepare").get("verdict").asString()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "facts: { VotedYse: '> 0' }|did you mean 'VotedYes'",
        "messages: { Prepar: '> 0' }|did you mean 'Prepare'",
        "facts: { VotedYes: '> 0.5' }|expected a whole number",
        "facts: { VotedYes: '> 0', Decided: '> 0' }|give each type its own entry",
        "messages: Prepare|expected one type of message with its limit"
      })
  void badInputIsRefused(String gate, String message) {
    Shell.Answer answer = Shell.in(folder).runText(COMMIT, List.of(), "checks=[{ " + gate + " }]");

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).contains(message);
  }
}
