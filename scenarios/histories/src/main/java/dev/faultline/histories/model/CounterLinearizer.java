package dev.faultline.histories.model;

import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.LinearizabilityFindingBuilder;
import dev.faultline.histories.model.CounterOperation.Add;
import dev.faultline.history.Operation;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Linearizes a counter's history greedily: it reaches the value of each read with the enabled
 * additions that completed first. This is exact if all additions are equal, since two of them can
 * then swap places. Otherwise the problem includes subset sum, and only success is conclusive.
 */
final class CounterLinearizer {
  private final CounterModel model;
  private final List<Operation> operations;
  private final LinearizationFrontier frontier;

  /** The enabled additions. Small ones of unknown outcome come last, as they fit more gaps. */
  private final NavigableSet<Integer> additions;

  private long state;

  CounterLinearizer(CounterModel model, List<Operation> operations) {
    this.model = model;
    this.operations = operations;
    frontier = new LinearizationFrontier(operations);
    state = model.initial();
    additions =
        new TreeSet<>(
            Comparator.<Integer>comparingLong(
                    i -> HistoryOperationHelpers.deadline(operations.get(i)))
                .thenComparingLong(i -> -Math.abs(delta(i)))
                .thenComparingInt(i -> i));
    admit();
  }

  /** Returns the report, or empty if it takes a search to decide. */
  Optional<HistoryReport> check() {
    long[] deltas =
        operations.stream()
            .mapToLong(CounterModel::delta)
            .filter(delta -> delta != 0)
            .distinct()
            .toArray();
    List<Integer> reads = readsInLikelyOrder(deltas);
    for (int k = 0; k < reads.size(); k++) {
      if (!placeRead(reads.get(k))) {
        return deltas.length <= 1 && frontier.isIntervalOrder()
            ? Optional.of(
                HistoryOperationHelpers.report(operations.size(), Optional.of(explain(reads, k))))
            : Optional.empty();
      }
    }
    HistoryReport pass = HistoryOperationHelpers.report(operations.size(), Optional.empty());
    return Optional.of(reads.isEmpty() ? pass.withWarning("The counter was never read.") : pass);
  }

  /** Orders the reads by value if the counter is monotonic, and otherwise by invocation. */
  private List<Integer> readsInLikelyOrder(long[] deltas) {
    int direction = Arrays.stream(deltas).mapToInt(Long::signum).distinct().sum();
    return IntStream.range(0, operations.size())
        .filter(i -> !isAddition(i))
        .boxed()
        .sorted(Comparator.comparingLong(i -> direction * CounterModel.count(operations.get(i))))
        .toList();
  }

  private boolean placeRead(int read) {
    while (!frontier.isEnabled(read)) {
      int blocker = frontier.enabledPredecessor(read);
      if (!isAddition(blocker)) {
        return false;
      }
      place(blocker);
    }
    long target = CounterModel.count(operations.get(read));
    while (state != target) {
      int addition = firstThatFits(target - state);
      if (addition == LinearizationFrontier.NONE) {
        return false;
      }
      place(addition);
    }
    place(read);
    return true;
  }

  private int firstThatFits(long gap) {
    for (int i : additions) {
      if (Long.signum(delta(i)) == Long.signum(gap) && Math.abs(delta(i)) <= Math.abs(gap)) {
        return i;
      }
    }
    return LinearizationFrontier.NONE;
  }

  private void place(int i) {
    additions.remove(i);
    state += delta(i);
    frontier.place(i);
    admit();
  }

  private void admit() {
    frontier.forEachNewlyEnabled(i -> {
      if (delta(i) != 0) {
        additions.add(i);
      } else if (isAddition(i)) {
        frontier.place(i);
      }
    });
  }

  /** Names the read that cannot be placed, with its neighbours in the order of values. */
  private Finding explain(List<Integer> reads, int k) {
    LinearizabilityFindingBuilder finding = new LinearizabilityFindingBuilder(model);
    String summary =
        finding.describe(operations.get(reads.get(k)))
            + ", which no order of the operations explains";
    Stream<Integer> neighbours = Stream.of(reads.get(Math.max(0, k - 1)), frontier.mostUrgent());
    String context =
        neighbours
            .filter(i -> !i.equals(reads.get(k)))
            .map(i -> finding.describe(operations.get(i)))
            .collect(Collectors.joining(" and "));
    return finding.build(
        "Impossible result",
        context.isEmpty() ? summary : summary + "; around that time, " + context);
  }

  private boolean isAddition(int i) {
    return operations.get(i).operation() instanceof Add;
  }

  private long delta(int i) {
    return CounterModel.delta(operations.get(i));
  }
}
