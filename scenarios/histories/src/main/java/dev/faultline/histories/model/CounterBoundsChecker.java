package dev.faultline.histories.model;

import dev.faultline.check.Finding;
import dev.faultline.check.LinearizabilityFindingBuilder;
import dev.faultline.history.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a read outside the range that the additions allow. Jepsen's counter checker measures that
 * range from the initial value. This one also measures it from each earlier read, so that additions
 * of unknown outcome count once they have been observed.
 *
 * <p>An instance checks lower bounds; upper bounds are those of the negated counter.
 */
final class CounterBoundsChecker {
  private final CounterModel model;
  private final List<Operation> operations;
  private final int sign;
  private final RunningSum increasesInvoked;
  private final RunningSum increasesCompleted;
  private final RunningSum decreasesInvoked;
  private final RunningSum decreasesCompleted;
  private final boolean monotonic;

  private CounterBoundsChecker(CounterModel model, List<Operation> operations, int sign) {
    this.model = model;
    this.operations = operations;
    this.sign = sign;
    List<Operation> increases =
        operations.stream()
            .filter(
                each -> sign * CounterModel.delta(each) > 0 && HistoryOperationHelpers.isOk(each))
            .toList();
    List<Operation> decreases =
        operations.stream().filter(each -> sign * CounterModel.delta(each) < 0).toList();
    increasesInvoked = new RunningSum(increases, Operation::invoked);
    increasesCompleted = new RunningSum(increases, HistoryOperationHelpers::deadline);
    decreasesInvoked = new RunningSum(decreases, Operation::invoked);
    decreasesCompleted = new RunningSum(decreases, HistoryOperationHelpers::deadline);
    monotonic = decreases.isEmpty();
  }

  /** Returns the violation whose read was invoked first. */
  static Optional<Finding> violation(CounterModel model, List<Operation> operations) {
    return Stream.of(1, -1)
        .flatMap(sign -> new CounterBoundsChecker(model, operations, sign).firstTooLow().stream())
        .min(
            Comparator.comparingLong(
                finding -> finding.witnesses().getLast().operation().invoked()));
  }

  /** A number, and the read that it follows from; null stands for the initial value. */
  private record Bound(long value, @Nullable Operation source) {
    Bound max(Bound other) {
      return other.value > value ? other : this;
    }
  }

  private Optional<Finding> firstTooLow() {
    List<Operation> reads =
        operations.stream()
            .filter(each -> each.operation() instanceof CounterOperation.Read)
            .toList();
    PriorityQueue<Operation> open =
        new PriorityQueue<>(Comparator.comparingLong(Operation::completed));
    Bound highest = new Bound(sign * model.initial(), null);
    Bound base = highest;
    for (Operation read : reads) {
      while (!open.isEmpty() && open.element().completed() < read.invoked()) {
        Operation earlier = open.remove();
        highest = highest.max(new Bound(value(earlier), earlier));
        base = base.max(new Bound(value(earlier) - mostAddedBefore(earlier), earlier));
      }
      Bound least = new Bound(base.value() + leastAddedBefore(read), base.source());
      least = monotonic ? highest.max(least) : least;
      if (value(read) < least.value()) {
        return Optional.of(explain(read, least));
      }
      open.add(read);
    }
    return Optional.empty();
  }

  private long leastAddedBefore(Operation read) {
    return sign
        * (increasesCompleted.before(read.invoked()) + decreasesInvoked.until(read.completed()));
  }

  /** Leaves out increases of unknown outcome: if this read saw one, so do all later reads. */
  private long mostAddedBefore(Operation read) {
    return sign
        * (increasesInvoked.until(read.completed()) + decreasesCompleted.before(read.invoked()));
  }

  private long value(Operation read) {
    return sign * CounterModel.count(read);
  }

  private Finding explain(Operation read, Bound bound) {
    LinearizabilityFindingBuilder finding = new LinearizabilityFindingBuilder(model);
    Operation source = bound.source();
    String start = "The counter started at " + model.initial();
    if (source != null) {
      start = finding.describe(source);
      finding.orderInTime(source, read);
    }
    return finding.build(
        monotonic && increasesInvoked.until(read.completed()) != 0
            ? "Stale read"
            : "Impossible result",
        start
            + ", and with the additions since then the value was "
            + (sign > 0 ? "at least " : "at most ")
            + sign * bound.value()
            + ", but "
            + finding.describe(read));
  }

  /** The sum of some additions as a function of time. */
  private static final class RunningSum {
    private final NavigableMap<Long, Long> sums = new TreeMap<>();

    RunningSum(List<Operation> additions, ToLongFunction<Operation> time) {
      for (Operation addition : additions) {
        sums.merge(time.applyAsLong(addition), CounterModel.delta(addition), Long::sum);
      }
      long sum = 0;
      for (Map.Entry<Long, Long> entry : sums.entrySet()) {
        sum += entry.getValue();
        entry.setValue(sum);
      }
    }

    long until(long time) {
      Map.Entry<Long, Long> entry = sums.floorEntry(time);
      return entry == null ? 0 : entry.getValue();
    }

    long before(long time) {
      return until(time - 1);
    }
  }
}
