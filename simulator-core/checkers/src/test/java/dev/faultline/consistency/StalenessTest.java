package dev.faultline.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.consistency.Staleness.Quantiles;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StalenessTest {
  private final List<Operation> history = new ArrayList<>();

  @Test
  void aCounterMayMissOneLargeIncrement() {
    add(new Access.Increment("x", 100), 0, 5);
    add(new Access.Increment("x", 1), 10, 15);
    add(new Access.Increment("x", 1), 20, 25);
    add(new Access.ReadCounter("x", 2), 30, 35);
    add(new Access.ReadCounter("x", 999), 40, 45);
    assertThat(Staleness.measure(new StoreModel(), history))
        .contains(new Staleness(1, 1, 1, new Quantiles(25, 25, 25), new Quantiles(1, 1, 1)));
  }

  @Test
  void aRepeatedValueIsAttributedToItsFreshestWrite() {
    for (int seed = 0; seed < 50; seed++) {
      Random random = new Random(Hash.mix(seed));
      history.clear();
      List<Operation> writes = new ArrayList<>();
      for (long time = 0; time < 200; time++) {
        writes.add(
            add(
                new Access.Write("x", time < 20 ? (int) time : random.nextInt(20)),
                time,
                time + random.nextInt(12)));
      }
      List<ReadStaleness> lags = new ArrayList<>();
      for (long time = 20; time < 220; time++) {
        int value = random.nextInt(20);
        lags.add(lagByDefinition(writes, add(new Access.Read("x", value), time, time + 2), value));
      }
      List<ReadStaleness> stale = lags.stream().filter(ReadStaleness::isStale).toList();
      assertThat(Staleness.measure(new StoreModel(), history))
          .contains(
              new Staleness(
                  lags.size(),
                  stale.size(),
                  0,
                  quantiles(stale.stream().mapToLong(ReadStaleness::ageNanos)),
                  quantiles(stale.stream().mapToLong(ReadStaleness::versions))));
    }
  }

  private static ReadStaleness lagByDefinition(List<Operation> writes, Operation read, int value) {
    long written =
        writes.stream()
            .filter(write ->
                write.invoked() <= read.completed()
                    && StoreModel.accessesOf(write).contains(new Access.Write("x", value)))
            .mapToLong(Operation::completed)
            .max()
            .orElseThrow();
    long[] ages =
        writes.stream()
            .filter(write -> written < write.invoked() && write.completed() < read.invoked())
            .mapToLong(write -> read.invoked() - write.completed())
            .toArray();
    return new ReadStaleness(ages.length, LongStream.of(ages).max().orElse(0));
  }

  private static Quantiles quantiles(LongStream values) {
    long[] sorted = values.sorted().toArray();
    int last = sorted.length - 1;
    return new Quantiles(sorted[last / 2], sorted[last - sorted.length / 100], sorted[last]);
  }

  private Operation add(Access access, long invoked, long completed) {
    int id = history.size();
    history.add(
        new Operation(
            id,
            NodeId.of("c" + id),
            id,
            new StoreModel.Request(List.of(access)),
            new Outcome.Ok<>(true),
            invoked,
            invoked,
            completed));
    return history.getLast();
  }
}
