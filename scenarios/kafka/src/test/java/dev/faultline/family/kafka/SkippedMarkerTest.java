package dev.faultline.family.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.execution.FirstRun;
import dev.faultline.execution.Progress;
import dev.faultline.family.kafka.RunOutcome.Figure;
import dev.faultline.family.kafka.guest.RecordEvent;
import dev.faultline.simulation.RunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The skipped transaction marker of {@code docs/reference/findings.md}, on real Kafka. */
@Tag("nightly")
class SkippedMarkerTest {
  private static final Path SCENARIO = Path.of("src/test/resources/skipped-marker.yaml");
  private static final String SKIPPED = "Couldn't find leader endpoint for partitions Set(out-0)";

  private final List<String> log = new ArrayList<>();

  @Test
  void anAbortWithoutALeaderDuplicatesItsRecords() throws IOException {
    RunOutcome outcome = run(Files.readString(SCENARIO));

    assertThat(log).anyMatch(line -> line.contains(SKIPPED));
    assertThat(log).noneMatch(line -> line.contains("UNCLEAN partition change"));
    assertThat(outcome.figures().get(Figure.DUPLICATED)).isPositive().isEqualTo(abortedRecords());
    assertThat(outcome.figures()).containsEntry(Figure.ABORTED_VISIBLE, abortedRecords());
  }

  /** The pause is shorter than the broker's session, so the broker remains the leader. */
  @Test
  void anAbortWithALeaderDuplicatesNothing() throws IOException {
    RunOutcome outcome = run(Files.readString(SCENARIO).replace("stop: {", "pause: {"));

    assertThat(abortedRecords()).isPositive();
    assertThat(log).noneMatch(line -> line.contains(SKIPPED));
    assertThat(outcome.figures()).containsEntry(Figure.DUPLICATED, 0L);
  }

  private RunOutcome run(String yaml) {
    RunResult result =
        FirstRun.ofPrograms(
                TestKafka.scenario(yaml).onRealKafka(1),
                line -> log.add(line.text()),
                Progress.NONE)
            .run()
            .result();
    RunOutcome outcome = RunOutcome.of(result);

    assertThat(result.violations()).isEmpty();
    assertThat(outcome.figures()).containsEntry(Figure.LOST, 0L);
    return outcome;
  }

  /** Counts the records that the leader had acknowledged when their transaction was aborted. */
  private long abortedRecords() {
    return log.stream()
        .flatMap(line -> RecordEvent.parse(line).stream())
        .filter(event -> event.step() == RecordEvent.Step.ABORTED)
        .count();
  }
}
