package dev.faultline.protocols.kafka.scenarios;

import static dev.faultline.protocols.kafka.results.KafkaMetric.SKIPPED;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.BROKER;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.CONSUMER;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.runCluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a summary says about consumers beside the figures. */
class ConsumerDiagnosticsTest {

  private static LibraryRun run(int consumers, String faults, String... overrides) {
    List<String> all =
        new ArrayList<>(
            List.of(
                "duration=25s",
                "workload.rate=5/s",
                "system.nodes.consumers=" + consumers,
                "faults=[" + faults + "]"));
    all.addAll(List.of(overrides));
    return runCluster(all.toArray(String[]::new));
  }

  private static boolean says(LibraryRun run, String words) {
    return run.diagnostics().contains(words);
  }

  @Test
  void groupWithoutFaultsHasNone() {
    assertThat(run(2, "").diagnostics()).isEmpty();
    assertThat(run(2, "", CONSUMER + "group.protocol=consumer").diagnostics()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"4s, false", "6s, true", "16s, true"})
  void omittedResetIsNamedExactlyIfLatestWouldSkip(String late, boolean skips) {
    String fault = "{at: 0s, for: " + late + ", kill: {target: r1}}";
    LibraryRun stated = run(1, fault, CONSUMER + "auto.offset.reset=latest");
    assertThat(stated.count(SKIPPED) > 0).isEqualTo(skips);
    assertThat(says(stated, "like one that existed before")).isEqualTo(!skips);
    assertThat(says(run(1, fault), "state auto.offset.reset=latest")).isEqualTo(skips);
  }

  /** b1 is the coordinator, and stops before the first commit. */
  @Test
  void groupThatRanFromTheStartIsNotNewToItsNextCoordinator() {
    String fault = "{at: 2s, for: 10s, stop: {target: b1}}";
    assertThat(run(1, fault, CONSUMER + "auto.offset.reset=latest").count(SKIPPED)).isZero();
    assertThat(says(run(1, fault), "offset 0")).isFalse();
  }

  @Test
  void offsetZeroThatWasCommittedIsNoAssumption() {
    LibraryRun run = run(1, "{at: 16s, for: 1s, stop: {target: r1}}", "workload.keys.count=1");
    assertThat(says(run, "offset 0")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"false, 15s, true", "false, 2s, false", "true, 15s, false"})
  void failedCommitSyncIsNamed(boolean autoCommit, String pause, boolean isNamed) {
    LibraryRun run =
        run(
            1,
            "{at: 8s, for: " + pause + ", pause: {target: r1}}",
            CONSUMER + "session.timeout.ms=10000",
            CONSUMER + "enable.auto.commit=" + autoCommit);
    assertThat(says(run, "commitSync")).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource({"2s, true", "12s, false"})
  void staticMemberIsNamedIfItReturnsWithinItsSession(String down, boolean isNamed) {
    LibraryRun run =
        run(
            1,
            "{at: 6s, for: " + down + ", kill: {target: r1}}",
            BROKER + "group.consumer.min.session.timeout.ms=10s",
            BROKER + "group.consumer.session.timeout.ms=10s",
            CONSUMER + "group.protocol=consumer",
            CONSUMER + "group.instance.id=a");
    assertThat(says(run, "UnreleasedInstanceId")).isEqualTo(isNamed);
  }

  /** b1 is the coordinator. */
  @ParameterizedTest
  @CsvSource({"1, classic, true", "3, classic, false", "1, consumer, false"})
  void longTimeWithoutCoordinatorIsNamed(int replicas, String protocol, boolean isNamed) {
    LibraryRun run =
        run(
            1,
            "{at: 5s, for: 19s, kill: {target: b1}}",
            BROKER + "offsets.topic.replication.factor=" + replicas,
            CONSUMER + "group.protocol=" + protocol);
    assertThat(says(run, "each poll then blocks")).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource({"b1, false", "b2, true"})
  void failureOfABrokerThatIsNotTheCoordinatorIsNamed(String broker, boolean isNamed) {
    LibraryRun run = run(1, "{at: 5s, for: 15s, kill: {target: " + broker + "}}");
    assertThat(says(run, "not a group's coordinator")).isEqualTo(isNamed);
  }

  /** Of three partitions, r1 has two. */
  @ParameterizedTest
  @CsvSource({"r2, 3, true", "r1, 3, false", "r2, 4, false"})
  void failureOfAMemberWithFewerPartitionsIsNamed(String member, int partitions, boolean isNamed) {
    LibraryRun run =
        run(
            2,
            "{at: 10s, stop: {target: " + member + "}}",
            BROKER + "num.partitions=" + partitions);
    assertThat(says(run, "fewer partitions")).isEqualTo(isNamed);
  }

  @Test
  void applicationThatStartsOrTakesOverIsNamed() {
    String restart = "{at: 10s, for: 5s, stop: {target: r1}}";
    assertThat(says(run(1, restart), "r1 started in no time")).isTrue();
    assertThat(
            says(run(1, "{at: 10s, for: 35s, stop: {target: r1}}", "duration=55s"), "in no time"))
        .isFalse();
    assertThat(says(run(2, restart), "r2 took over events-0 in no time")).isTrue();
    assertThat(says(run(2, "{at: 10s, for: 5s, stop: {target: b1}}"), "in no time")).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"classic, 60ms, true", "classic, 1ms, false", "consumer, 60ms, false"})
  void syncGroupIsNamedIfTheCoordinatorIsFar(String protocol, String latency, boolean isNamed) {
    LibraryRun run =
        run(
            2,
            "{at: 12s, stop: {target: r1}}",
            "network.latency=" + latency,
            CONSUMER + "group.protocol=" + protocol);
    assertThat(says(run, "SyncGroup")).isEqualTo(isNamed);
  }

  /** With {@code latest} the group also skips the records that retention has kept. */
  @Test
  void skippedRecordsThatRetentionDeletedAreToldApart() {
    LibraryRun earliest = overtaken("earliest");
    long deleted = earliest.count(SKIPPED);
    assertThat(causes(earliest)).anyMatch(cause -> cause.startsWith("retention deleted them"));

    LibraryRun latest = overtaken("latest");
    assertThat(latest.count(SKIPPED)).isGreaterThan(deleted);
    assertThat(latest.group().expired()).isEqualTo(deleted);
    assertThat(latest.row("skipped")).contains(deleted + " of them deleted by retention");
  }

  @Test
  void otherSkipsAreNotBlamedOnRetention() {
    LibraryRun run =
        run(1, "{at: 0s, for: 8s, kill: {target: r1}}", CONSUMER + "auto.offset.reset=latest");
    assertThat(run.row("skipped")).hasSize(1);
    assertThat(causes(run))
        .singleElement()
        .asString()
        .startsWith("auto.offset.reset=latest moved past them");
  }

  private static LibraryRun overtaken(String reset) {
    return run(
        1,
        "{at: 6s, for: 12s, stop: {target: r1}}",
        BROKER + "log.retention.ms=5s",
        BROKER + "log.roll.ms=1s",
        BROKER + "log.retention.check.interval.ms=2s",
        CONSUMER + "auto.offset.reset=" + reset);
  }

  private static List<String> causes(LibraryRun run) {
    return run.result().measurements().problems().stream()
        .map(Problem::cause)
        .flatMap(Optional::stream)
        .toList();
  }
}
