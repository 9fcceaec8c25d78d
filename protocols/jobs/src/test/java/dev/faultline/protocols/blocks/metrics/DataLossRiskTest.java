package dev.faultline.protocols.blocks.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.protocols.blocks.placement.PlacementPolicy;
import dev.faultline.protocols.blocks.placement.PlacementPolicyKind;
import dev.faultline.protocols.blocks.placement.RackTopology;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataLossRiskTest {
  private static final int NODES = 18;

  @ParameterizedTest
  @CsvSource({
    "RANDOM, 40, 2, false",
    "RANDOM, 40, 3, false",
    "RANDOM, 40, 5, false",
    "RANDOM, 40, 8, false",
    "RACK_AWARE, 300, 4, false",
    "COPYSETS, 300, 6, false",
    "COPYSETS, 300, 10, false",
    "COPYSETS, 30, 2, true",
    "RANDOM, 30, 7, true",
    "RANDOM, 5, 18, false"
  })
  void agreesWithTheEnumerationOfAllFailures(
      PlacementPolicyKind placement, int blocks, int failures, boolean degraded) {
    PlacementPolicy policy = placement.policy(RackTopology.of(NODES, node -> node / 3), 3, 4);
    CopysetsInUse sets = new CopysetsInUse(NODES);
    int[] masks = new int[blocks];
    for (int block = 0; block < blocks; block++) {
      int[] holders = Arrays.copyOf(policy.preloaded(block), degraded ? Math.min(3, block + 1) : 3);
      sets.add(holders, 10);
      masks[block] = Arrays.stream(holders).map(node -> 1 << node).sum();
    }
    long[] lost =
        IntStream.range(0, 1 << NODES)
            .filter(failed -> Integer.bitCount(failed) == failures)
            .mapToLong(
                failed -> Arrays.stream(masks).filter(mask -> (mask & failed) == mask).count())
            .toArray();
    double probability =
        (double) Arrays.stream(lost).filter(count -> count > 0).count() / lost.length;

    DataLossRisk risk = DataLossRisk.of(sets, failures);

    assertThat(sets.count()).isEqualTo(Arrays.stream(masks).distinct().count());
    assertThat(risk.probability()).isCloseTo(probability, within(4 * risk.standardError() + 1e-12));
    assertThat(risk.standardError()).isLessThanOrEqualTo(0.005 * probability);
    assertThat(risk.meanBlocks())
        .isCloseTo(Arrays.stream(lost).average().orElseThrow(), within(1e-9));
    assertThat(risk.meanBytes()).isCloseTo(10 * risk.meanBlocks(), within(1e-9));
  }
}
