package dev.faultline.protocols.sharded.scenarios;

import static dev.faultline.protocols.sharded.scenarios.TableRuns.CONFIG;
import static dev.faultline.protocols.sharded.scenarios.TableRuns.figure;
import static dev.faultline.protocols.sharded.scenarios.TableRuns.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.MetricValue;
import dev.faultline.history.Operation;
import dev.faultline.protocols.sharded.table.TableOperation.Get;
import dev.faultline.simulation.RunResult;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("system")
class TableOutcomesTest {
  @ParameterizedTest
  @CsvSource({
    "scans, hash, shardsPerQuery, 32, 32",
    "rising-keys, hash, loadSkew, 1, 1.2",
    "hot-key, column-group, loadSkew, 1, 1.2",
    "scale-out, hash, shareMoved, 0.78, 0.82",
    "scale-out, range, shareMoved, 0.2, 0.21"
  })
  void anotherPartitioningChangesTheAnswer(
      String scenario, String partitioning, String key, double least, double most) {
    assertThat(figure(run(scenario, CONFIG + "partitioning=" + partitioning), key))
        .isBetween(least, most);
  }

  @Test
  void aThrottleAboveTheBandwidthTradesLatencyForTime() {
    RunResult result = run("move-cost", "duration=4s", CONFIG + "moves.throttle=200MB/s");
    assertThat(figure(result, "moveTime")).as("100 MB at 1 Gbit/s").isBetween(0.8e9, 1e9);
    assertThat(figure(result, "p99DuringMoves"))
        .isGreaterThan(5 * figure(result, "p99OutsideMoves"));
  }

  /**
   * The two results of Dean and Barroso, "The Tail at Scale"; of the second, only the direction.
   */
  @Test
  void hedgesCutTheTailForAFewPercentMoreReads() {
    double unhedged = figure(run("hedging", CONFIG + "hedging=false"), "p99OutsideMoves");
    RunResult atPercentile = run("hedging");
    RunResult afterDelay = run("hedging", CONFIG + "hedging={ after: 10ms }");
    assertThat(figure(atPercentile, "hedgeOverhead")).isBetween(0.04, 0.06);
    assertThat(figure(afterDelay, "hedgeOverhead")).isBetween(0.02, 0.04);
    assertThat(List.of(atPercentile, afterDelay))
        .allMatch(hedged -> figure(hedged, "p99OutsideMoves") < unhedged / 3);
  }

  @Test
  void weakerModelsHoldAndFinalReadsCoverEveryColumn() {
    RunResult result = run("scans", "checks=[sequential, causal, read-your-writes, eventual]");
    assertThat(result.history())
        .map(Operation::operation)
        .filteredOn(Get.class::isInstance)
        .map(get -> ((Get) get).column())
        .contains("a", "b", "c", "d");
  }

  @Test
  void aMoveThatOutlastsTheLoadGivesALowerBound() {
    RunResult result =
        run(
            "move-cost",
            "duration=3s",
            CONFIG + "moves.throttle=1GB/s",
            "network.nodeBandwidth=400Mbit/s");
    assertThat(result.measurements().value("moveTime")).get().matches(MetricValue::isLowerBound);
  }

  @Test
  void chunksThatWaitForBandwidthAreNotRepeated() {
    RunResult result =
        run(
            "move-cost",
            "duration=5s",
            "workload.rate=10/s",
            CONFIG + "moves={ throttle: 1GB/s, chunkSize: 10MB }");
    assertThat(figure(result, "bytesMoved")).isBetween(100e6, 101e6);
  }

  @Test
  void columnGroupsDivideRisingKeysOnlyByTheirNumber() {
    assertThat(
            figure(
                run("rising-keys", "system.nodes=16", CONFIG + "partitioning=column-group"),
                "loadSkew"))
        .isBetween(4.0, 4.6);
  }
}
