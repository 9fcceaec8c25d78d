package dev.faultline.output.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.check.Verdict;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.histories.HistoryReader;
import dev.faultline.histories.RecordedHistory;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryRoundTripTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({
    "raft, kv",
    "raft, register",
    "paxos, decision",
    "counter, counters",
    "two-phase-commit, txn",
    "two-phase-commit, bank",
    "two-phase-commit, list-append"
  })
  void readsBackExactlyWhatARunWrote(String protocol, String service) {
    String yaml =
        """
        name: round-trip
        system: { protocol: %s }
        duration: 2s
        network: { loss: 3%% }
        workload: { service: %s, clients: 3, rate: 50/s, timeout: 200ms }
        """
            .formatted(protocol, service);
    Scenario scenario = new ScenarioLoader(PROTOCOLS).parse(yaml, "case.yaml", List.of());
    CompletedRun run = new Execution(scenario, PROTOCOLS, true).run(Progress.NONE);
    assertThat(HistoryText.lines(run, PROTOCOLS, folder)).hasSizeGreaterThan(20);

    RecordedHistory history = HistoryReader.of(service).read(folder.resolve(RunFolder.HISTORY));

    // The file has the reason of an unsent operation only in its outcome, which is all that
    // checkers read.
    assertThat(history.operations())
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("unsent")
        .containsExactlyElementsOf(run.result().history());
    assertThat(history.check().verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void locatesAResultThatDoesNotFitItsRequest() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("edited.jsonl"),
            """
            {"id":0,"client":"c1","process":0,"operation":"read","keys":["a","b"],\
            "invokedNanos":1,"completedNanos":2,"outcome":"ok","result":{"lists":[[]]}}
            """);

    assertThatThrownBy(() -> HistoryReader.of("list-append").read(file).check())
        .hasMessageContaining("edited.jsonl:1: expected");
  }
}
