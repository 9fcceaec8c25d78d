package dev.faultline.protocols.kafka.scenarios;

import static dev.faultline.protocols.kafka.results.KafkaMetric.LEADERLESS;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.BROKER;
import static dev.faultline.protocols.kafka.scenarios.LibraryRun.runCluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.testkit.scenario.Scenarios;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How long the cluster lacks an active controller. */
class ControllerQuorumTest {
  private static final String COMBINED = BROKER + "process.roles=[broker, controller]";

  @Test
  void theOnlyControllerIsActiveAsSoonAsItStarts() {
    assertThat(
            handoverSeconds(
                9, "{at: 6s, for: 2500ms, kill: {target: k1}}", "system.nodes.controllers=1"))
        .isBetween(0.0, 0.5);
  }

  @ParameterizedTest
  @CsvSource({"stop, 0, 0.5", "kill, 1, 6"})
  void anActiveControllerThatIsStoppedHandsOver(String fault, double least, double most) {
    assertThat(
            IntStream.rangeClosed(1, 3)
                .mapToDouble(each ->
                    handoverSeconds(
                        9, "{at: 8700ms, for: 6s, " + fault + ": {target: k" + each + "}}"))
                .max()
                .orElseThrow())
        .isBetween(least, most);
  }

  /** The first node has exited when b4 needs a controller to give up its partition. */
  @ParameterizedTest
  @ValueSource(strings = {"b1", "b2", "b3"})
  void aCombinedNodeHandsOverAfterItsBrokerHasStopped(String node) {
    LibraryRun run =
        runCluster(
            "duration=14s",
            COMBINED,
            "system.nodes.brokers=4",
            BROKER + "num.partitions=4",
            BROKER + "broker.heartbeat.interval.ms=200",
            "faults=[{at: 6s, for: 6s, stop: {target: "
                + node
                + "}}, {at: 7s, for: 5s, stop: {target: b4}}]");
    assertThat(leaderChangeSeconds(run, 3, 7)).isLessThan(0.5);
  }

  /** No checkpoint is due, so only the controller's own writes can halt the node. */
  @Test
  void anIdleControllerHaltsOnAFailingDisk() {
    assertThat(
            runCluster(
                    "duration=12s",
                    COMBINED,
                    BROKER + "replica.high.watermark.checkpoint.interval.ms=1h",
                    "faults=[{at: 6s, for: 2s, disk: {target: b1, fail: true}}]")
                .seconds(LEADERLESS))
        .isGreaterThan(1);
  }

  /** Returns how long b1, which is stopped at this second, waits for its successor's election. */
  private static double handoverSeconds(int second, String fault, String... overrides) {
    String faults = "faults=[" + fault + ", {at: " + second + "s, for: 6s, stop: {target: b1}}]";
    return leaderChangeSeconds(
        runCluster(Scenarios.prepend("duration=16s", Scenarios.prepend(faults, overrides))),
        0,
        second);
  }

  private static double leaderChangeSeconds(LibraryRun run, int partition, int fromSecond) {
    var states = run.log().partitions(false).toList().get(partition).states();
    return states.stream()
                .filter(state -> !state.leader().equals(states.getFirst().leader()))
                .findFirst()
                .orElseThrow()
                .from()
            / 1e9
        - fromSecond;
  }
}
