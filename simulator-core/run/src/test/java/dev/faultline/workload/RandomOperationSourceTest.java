package dev.faultline.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fixtures.Accounts;
import dev.faultline.fixtures.Accounts.Move;
import dev.faultline.fixtures.Accounts.Recall;
import dev.faultline.fixtures.Accounts.Sum;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.random.RandomnessOverrides;
import dev.faultline.service.Service;
import dev.faultline.values.NodeId;
import dev.faultline.workload.WorkloadSettings.Keys;
import dev.faultline.workload.WorkloadSettings.Popularity;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a service can choose from when its operations are drawn. */
class RandomOperationSourceTest {
  private static final Service ACCOUNTS = new Accounts();
  private static final NodeId CLIENT = NodeId.of("c1");
  private static final Operation LAST =
      new Operation(0, CLIENT, 0, new Sum(List.of("k1")), new Outcome.Ok<>("5"), 0, 0, 1);

  private static List<Record> drawn(int keys) {
    Keys few = new Keys(keys, Popularity.UNIFORM);
    WorkloadSettings load =
        new WorkloadSettings(
            "accounts", 1, Optional.empty(), few, ACCOUNTS.defaultMix(), Duration.ofSeconds(1));
    RandomOperationSource operations =
        new RandomOperationSource(
            CLIENT,
            0,
            load,
            new OperationMix(load, ACCOUNTS),
            RandomnessOverrides.PLAIN.choices(7, Duration.ofSeconds(1)),
            0,
            LongUnaryOperator.identity());
    return Stream.generate(
            () -> {
              operations.next(0);
              return operations.operation(Optional.of(LAST));
            })
        .limit(300)
        .toList();
  }

  private static <R> Stream<R> of(Class<R> type, List<Record> operations) {
    return operations.stream().filter(type::isInstance).map(type::cast);
  }

  @Test
  void keysOfOneOperationDiffer() {
    List<Record> operations = drawn(4);

    assertThat(of(Move.class, operations)).allMatch(move -> !move.from().equals(move.to()));
    assertThat(of(Sum.class, operations))
        .allMatch(sum -> new HashSet<>(sum.accounts()).size() == 3)
        .extracting(Sum::accounts)
        .contains(List.of("k1", "k2", "k3"), List.of("k3", "k2", "k1"));
  }

  @Test
  void whereNoOtherKeyIsLeftTheFirstOneComesAgain() {
    assertThat(of(Sum.class, drawn(2)))
        .allMatch(sum -> sum.accounts().get(2).equals(sum.accounts().get(0)));
  }

  @Test
  void numbersGoFromOneToTheGreatest() {
    assertThat(of(Move.class, drawn(4)).map(Move::amount).distinct())
        .containsExactlyInAnyOrder(1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void howTheLastOperationEndedIsKnown() {
    assertThat(of(Recall.class, drawn(1)))
        .isNotEmpty()
        .allMatch(recall -> recall.last().isPresent());
  }
}
