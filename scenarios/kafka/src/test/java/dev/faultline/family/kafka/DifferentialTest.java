package dev.faultline.family.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.execution.FirstRun;
import dev.faultline.execution.Progress;
import dev.faultline.output.record.PartialLogWriter;
import dev.faultline.output.record.RunFolder;
import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the model with real Kafka on generated scenarios. Every scenario that differs is listed
 * in {@code differences.txt}, with a cause that {@code docs/reference/calibration.md} explains.
 */
class DifferentialTest {
  private static final int SCENARIOS = 300;
  private static final int REAL_SEEDS = 3;
  private static final Path LOGS = Path.of("target/differential");
  private static final Path PAGE = Path.of("../../docs/reference/calibration.md");

  static LongStream sample() {
    return LongStream.rangeClosed(1, SCENARIOS).filter(number -> number % 15 == 0);
  }

  static LongStream selected() {
    long first = Long.getLong("faultline.kafka.first", 1);
    return LongStream.range(first, first + Long.getLong("faultline.kafka.count", SCENARIOS));
  }

  /** All real runs together take over an hour, so they are made only on request. */
  static LongStream selectedForRealKafka() {
    return Stream.of("first", "count", "update")
            .allMatch(key -> System.getProperty("faultline.kafka." + key) == null)
        ? sample()
        : selected();
  }

  @Tag("system")
  @ParameterizedTest
  @MethodSource("sample")
  void aSampleHasTheRecordedOutcomes(long number) throws IOException {
    theModelHasTheRecordedOutcome(number);
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("selected")
  void theModelHasTheRecordedOutcome(long number) throws IOException {
    List<RunOutcome> real = new RecordedOutcomes().of(number);

    assertThat(real).as("the recorded outcomes of the scenario's current text").isNotEmpty();
    assertDiffersAsListed(number, new OutcomeComparison(onModel(number), real));
  }

  /** With {@code -Dfaultline.kafka.update=true}, it also records the outcomes. */
  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("selectedForRealKafka")
  void theModelHasTheOutcomeOfRealKafka(long number) throws IOException {
    List<RunOutcome> model = onModel(number);
    // A real run is expensive, so only a suspected difference gets further seeds.
    List<RunOutcome> real = new ArrayList<>();
    do {
      real.add(onRealKafka(number, real.size() + 1));
    } while (real.size() < REAL_SEEDS
        && !new OutcomeComparison(model, real).differences().isEmpty());

    if (Boolean.getBoolean("faultline.kafka.update")) {
      new RecordedOutcomes().write(number, real);
    }
    assertDiffersAsListed(number, new OutcomeComparison(model, real));
  }

  @Test
  void thePageCountsTheListedDifferences() throws IOException {
    Map<Long, ListedDifference> listed = ListedDifference.byScenario();
    String page = Files.readString(PAGE);

    assertThat(page)
        .contains((SCENARIOS - listed.size()) + " of " + SCENARIOS + " scenarios agree");
    listed.values().stream()
        .collect(Collectors.groupingBy(ListedDifference::cause, Collectors.counting()))
        .forEach((cause, count) -> assertThat(page).contains("| " + cause + " | " + count + " |"));
  }

  private static void assertDiffersAsListed(long number, OutcomeComparison comparison)
      throws IOException {
    ListedDifference listed = ListedDifference.byScenario().get(number);
    assertThat(comparison.differences())
        .as("the differences of %d: %s", number, comparison.differences())
        .extracting(FigureComparison::name)
        .isEqualTo(listed == null ? List.of() : listed.figures());
  }

  private static List<RunOutcome> onModel(long number) {
    return IntStream.rangeClosed(1, OutcomeComparison.MODEL_SEEDS)
        .mapToObj(seed -> scenario(number, seed).onModel(seed).run(Progress.NONE).result())
        .map(RunOutcome::of)
        .toList();
  }

  private static RunOutcome onRealKafka(long number, int seed) throws IOException {
    Files.writeString(
        Files.createDirectories(LOGS).resolve(number + "-" + seed + ".yaml"),
        KafkaScenarioGenerator.yaml(number, seed));
    PartialLogWriter logs =
        new PartialLogWriter(
            new RunFolder(LOGS, Long.toString(number), seed),
            "-real",
            e -> {
              throw new UncheckedIOException(e);
            });
    RunResult result =
        FirstRun.ofPrograms(scenario(number, seed).onRealKafka(seed), logs, Progress.NONE)
            .run()
            .result();

    // The outcome has the liveness violations. Any other verdict means that the run is no evidence.
    assertThat(result.violations()).allMatch(violation -> violation.standstill().isPresent());
    assertThat(result.verdict()).isNotEqualTo(Verdict.UNDECIDED);
    return RunOutcome.of(result);
  }

  private static RealKafkaScenario scenario(long number, int seed) {
    return TestKafka.scenario(KafkaScenarioGenerator.yaml(number, seed));
  }
}
