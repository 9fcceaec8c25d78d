package dev.faultline.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether it matters to a partition that n3 leads instead of n1. */
class FaultShapeTest {
  @ParameterizedTest
  @CsvSource({
    "n1 n2 n3 n4, n1 n2, false",
    "n1 n2 n3 n4 n5, n1 n2, true",
    "n1 n2 n3 n4 n5, n1 n3, false",
    "n1 n2 n3 m1 m2 m3, n1 m1 m2, true",
    "n1 n2 n3 n4 m1 m2, n1 n2 m1, false"
  })
  void aSplitMattersUnlessBothLeadersHaveAsManyPeersOfEachTier(
      String members, String side, boolean matters) {
    List<NodeId> rest = nodes(members).stream().filter(n -> !nodes(side).contains(n)).toList();

    assertThat(matters(new Cut.Split(named(side)), members)).isEqualTo(matters);
    assertThat(matters(new Cut.Groups(List.of(nodes(side), rest)), members)).isEqualTo(matters);
  }

  @ParameterizedTest
  @CsvSource({
    "n1 n3, n1, false",
    "n1 n2 n3, n1, true",
    "n1 n2 n3, n2, false",
    "n1 n2 n3, n1 n2, false"
  })
  void anIsolationMattersIfOnlyOneLeaderIsAlone(String members, String targets, boolean matters) {
    assertThat(matters(new Cut.Isolate(named(targets)), members)).isEqualTo(matters);
  }

  @Test
  void aSpareIsNoSubstituteForAMember() {
    assertThat(matters(new Cut.Groups(List.of(nodes("n1 n2"), nodes("n3 n4"))), "n1 n2 n3"))
        .isTrue();
  }

  @Test
  void anotherCutOfTheSameNodeIsAnotherShape() {
    assertThat(shape(new Cut.Bridge(named("n1")))).isNotEqualTo(shape(new Cut.Split(named("n1"))));
  }

  @ParameterizedTest
  @CsvSource({"n1, true", "n2, false"})
  void theLackOfALeaderMattersOnlyIfTheFaultHitIt(String target, boolean matters) {
    FaultShape shape = shape(new Cut.Isolate(named(target)));

    assertThat(shape.distinguishes(NodeId.of("n1"), Optional.empty(), nodes("n1 n2 n3")))
        .isEqualTo(matters);
  }

  private static boolean matters(Cut cut, String members) {
    return shape(cut).distinguishes(NodeId.of("n1"), Optional.of(NodeId.of("n3")), nodes(members));
  }

  private static FaultShape shape(Cut cut) {
    return FaultShape.of(new Effect.Partition(cut));
  }

  private static Target named(String names) {
    return new Target.Named(nodes(names));
  }

  private static List<NodeId> nodes(String names) {
    return Stream.of(names.split(" ")).map(NodeId::of).toList();
  }
}
