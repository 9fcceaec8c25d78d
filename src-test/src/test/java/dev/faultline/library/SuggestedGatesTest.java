package dev.faultline.library;

import static dev.faultline.library.LibraryTest.PROTOCOLS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Violation;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.reports.problems.UncheckedProblem;
import dev.faultline.scenario.file.ScenarioLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without its gates, a scenario that loses or damages data says so and suggests a gate. */
@Tag("system")
class SuggestedGatesTest {
  private static final Path LIBRARY =
      Path.of(System.getProperty("faultline.root", ".")).resolve("scenarios/library");

  @ParameterizedTest
  @CsvSource({
    "kafka/acks-one, log.lost",
    "kafka/retries-duplicate, log.duplicated",
    "kafka/async-processing, log.skipped",
    "quorum-store/lost-updates, figure.lostUpdates",
    "quorum-store/gc-grace, figure.resurrectedDeletes",
    "stream/transaction-timeout, figure.lostResults",
    "stream/no-alignment, figure.recordsCountedTwice",
    "coap/server-restart, figure.duplicatesStored"
  })
  void theSuggestedGatesAreViolated(String scenario, String kind) {
    assertSuggestsViolatedGates(scenario, kind);
  }

  @Test
  void theGateOnVisibleAbortedRecordsIsViolated() {
    assertSuggestsViolatedGates(
        "kafka/delayed-commit", "log.abortedVisible", "system.config.broker.transaction.version=1");
  }

  private static void assertSuggestsViolatedGates(
      String scenario, String kind, String... overrides) {
    List<UncheckedProblem> problems =
        run(scenario, Stream.empty(), overrides).uncheckedProblems().all();
    CompletedRun gated =
        run(scenario, problems.stream().flatMap(each -> each.gate().stream()), overrides);

    assertThat(problems).map(UncheckedProblem::kind).contains(kind).doesNotHaveDuplicates();
    assertThat(gated.result().violations())
        .map(Violation::check)
        .containsExactlyInAnyOrderElementsOf(
            problems.stream().map(UncheckedProblem::kind).toList());
  }

  private static CompletedRun run(String name, Stream<String> gates, String... overrides) {
    String checks =
        Stream.concat(Stream.of(name.substring(0, name.indexOf('/'))), gates)
            .collect(Collectors.joining(", ", "checks=[", "]"));
    return new Execution(
            new ScenarioLoader(PROTOCOLS)
                .load(
                    LIBRARY.resolve(name + ".yaml"),
                    Stream.concat(Stream.of(checks, "expect=pass"), Stream.of(overrides)).toList()),
            PROTOCOLS,
            false)
        .run(share -> {});
  }
}
