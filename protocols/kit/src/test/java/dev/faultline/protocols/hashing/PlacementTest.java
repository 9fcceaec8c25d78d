package dev.faultline.protocols.hashing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PlacementTest {
  enum Kind {
    RING,
    MAGLEV,
    RENDEZVOUS,
    MODULO;

    Placement of(int... weights) {
      List<Member> members =
          IntStream.range(0, weights.length)
              .mapToObj(i -> new Member(NodeId.of("n" + i), weights[i]))
              .toList();
      return switch (this) {
        case RING -> new Ring(members, Ring.KETAMA_POINTS);
        case MAGLEV -> new Maglev(members, Maglev.USUAL_SIZE);
        case RENDEZVOUS -> new Rendezvous(members);
        case MODULO -> new Modulo(members.size());
      };
    }
  }

  private static LongStream keys(int count) {
    return LongStream.range(0, count).map(Hash::mix);
  }

  @ParameterizedTest
  @EnumSource(names = {"RING", "MAGLEV", "RENDEZVOUS"})
  void sharesFollowWeights(Kind kind) {
    Placement placement = kind.of(10, 60, 30);
    int[] owned = new int[3];
    keys(10_000).forEach(key -> owned[placement.owner(key)]++);
    assertThat(owned[0]).isCloseTo(1000, withinPercentage(10));
    assertThat(owned[1]).isCloseTo(6000, withinPercentage(5));
  }

  @ParameterizedTest
  @EnumSource
  void aKeyRanksEveryMemberOnceHoweverLight(Kind kind) {
    Placement placement = kind.of(1, 1_000_000, 1);
    for (long key : new long[] {Long.MIN_VALUE, Long.MAX_VALUE}) {
      assertThat(IntStream.range(0, 4).map(rank -> placement.after(rank, key, member -> true)))
          .containsExactlyInAnyOrder(0, 1, 2, Placement.NONE)
          .endsWith(Placement.NONE);
    }
    assertThat(placement.tableBytes()).isLessThanOrEqualTo(16 << 20);
  }

  @ParameterizedTest
  @EnumSource(names = {"RING", "RENDEZVOUS"})
  void theKeysOfAMemberThatLeavesGoToTheirNextChoiceAndNoOthersMove(Kind kind) {
    Placement before = kind.of(2, 2, 2, 5);
    Placement after = kind.of(2, 2, 2);
    assertThat(keys(2000))
        .allMatch(key -> after.owner(key) == before.first(key, member -> member != 3));
  }

  @Test
  void aTableOfMaglevHasAPrimeSize() {
    assertThatThrownBy(() -> Maglev.requireSize("size", 49))
        .hasMessage("size: expected a prime such as 53, got 49");
  }
}
