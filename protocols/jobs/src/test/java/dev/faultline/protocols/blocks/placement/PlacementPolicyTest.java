package dev.faultline.protocols.blocks.placement;

import static dev.faultline.protocols.blocks.placement.PlacementPolicy.NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.random.KeyedRandom;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlacementPolicyTest {
  private static final int[] NEW_BLOCK = {};
  private final RackTopology racks = RackTopology.of(60, node -> node / 10);
  private final PlacementPolicy hdfs = PlacementPolicyKind.RACK_AWARE.policy(racks, 3, 0);
  private final RandomGenerator random = new KeyedRandom(1);

  @Test
  void hdfsUsesTheWriterAndTwoNodesOfAnotherRack() {
    for (int writer = 0; writer < 60; writer++) {
      int[] targets = hdfs.chooseTargets(3, writer, NEW_BLOCK, node -> true, random);
      assertThat(targets).startsWith(writer).doesNotHaveDuplicates();
      assertThat(targets[1] / 10).isEqualTo(targets[2] / 10).isNotEqualTo(writer / 10);
    }
    assertThat(hdfs.chooseTargets(1, 0, NEW_BLOCK, node -> node != 0, random)[0]).isBetween(1, 9);
  }

  @Test
  void hdfsRepairsInTheRackOfTheSourceUnlessASecondRackIsMissing() {
    for (int i = 0; i < 50; i++) {
      assertThat(hdfs.chooseTargets(1, 10, new int[] {0, 10}, node -> true, random)[0])
          .isBetween(11, 19);
      assertThat(hdfs.chooseTargets(1, 0, new int[] {0, 1}, node -> true, random)[0])
          .isGreaterThan(9);
    }
  }

  @Test
  void aCopyToTwoTargetsCrossesRacksOnce() {
    int[] targets = hdfs.chooseTargets(2, 0, new int[] {0}, node -> true, random);
    assertThat(targets[0]).isLessThan(10);
    assertThat(targets[1]).isGreaterThan(9);
  }

  @Test
  void hdfsLimitsTheReplicasOfARack() {
    PlacementPolicy six = PlacementPolicyKind.RACK_AWARE.policy(racks, 6, 0);
    for (int block = 0; block < 100; block++) {
      int[] holders = six.preloaded(block);
      assertThat(Arrays.stream(holders)).allMatch(node -> racks.countInRackOf(node, holders) <= 2);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"RACK_AWARE", "COPYSETS"})
  void aBlockInOneRackMovesOnlyToAnother(PlacementPolicyKind placement) {
    PlacementPolicy policy = placement.policy(racks, 3, 4);
    int[] holders = {0, 1, 2};
    assertThat(policy.needsAnotherRack(holders)).isTrue();
    assertThat(policy.chooseTargets(1, 0, holders, node -> node < 10, random)).isEmpty();
    for (int remote = 10; remote < 60; remote++) {
      assertThat(policy.chooseExcess(DataNodeSets.with(holders, remote), random)).isLessThan(3);
    }
  }

  @ParameterizedTest
  @EnumSource
  void everyClusterGetsAsManyReplicasAsItHasUsableNodes(PlacementPolicyKind placement) {
    for (int i = 0; i < 300; i++) {
      int nodes = random.nextInt(1, 12);
      int replication = random.nextInt(nodes) + 1;
      int usable = random.nextInt(nodes + 1);
      PlacementPolicy policy =
          placement.policy(
              RackTopology.of(nodes, node -> random.nextInt(3)),
              replication,
              random.nextInt(nodes));
      assertThat(policy.needsAnotherRack(policy.preloaded(i))).isFalse();
      assertThat(
              Arrays.stream(
                  policy.chooseTargets(
                      replication, NONE, NEW_BLOCK, node -> node < usable, random)))
          .hasSize(Math.min(usable, replication))
          .doesNotHaveDuplicates()
          .allMatch(node -> node < usable);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4, 10})
  void eachNodeSharesBlocksWithAsManyAsTheScatterWidth(int width) {
    PlacementPolicy policy = PlacementPolicyKind.COPYSETS.policy(racks, 3, width);
    for (int node = 0; node < 60; node++) {
      assertThat(blocksOf(policy, node).flatMapToInt(Arrays::stream).distinct()).hasSize(width + 1);
    }
  }

  @Test
  void aCopysetHasOneSubstituteUntilItsMemberReturns() {
    PlacementPolicy policy = PlacementPolicyKind.COPYSETS.policy(racks, 3, 6);
    Set<List<Integer>> repaired = new HashSet<>();
    for (int[] holders : blocksOf(policy, 7).toList()) {
      int[] left = DataNodeSets.without(holders, 7);
      int substitute = policy.chooseTargets(1, left[0], left, node -> node != 7, random)[0];
      repaired.add(Arrays.stream(DataNodeSets.with(left, substitute)).sorted().boxed().toList());
      assertThat(policy.chooseExcess(DataNodeSets.with(holders, substitute), random))
          .isEqualTo(substitute);
    }
    assertThat(repaired).hasSize(3);
  }

  @Test
  void failuresAreANumberOrAShare() {
    assertThat(CorrelatedFailureSize.parse("1%").of(5000)).isEqualTo(50);
    assertThat(CorrelatedFailureSize.parse("9").of(300)).isEqualTo(9);
    for (String bad : List.of("0", "0%", "-1", "0.5", "101%", "many")) {
      assertThatIllegalArgumentException().isThrownBy(() -> CorrelatedFailureSize.parse(bad));
    }
  }

  private static Stream<int[]> blocksOf(PlacementPolicy policy, int node) {
    return IntStream.range(0, 1500)
        .mapToObj(policy::preloaded)
        .filter(holders -> DataNodeSets.contains(holders, node));
  }
}
