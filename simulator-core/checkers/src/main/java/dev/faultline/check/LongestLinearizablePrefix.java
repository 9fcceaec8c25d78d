package dev.faultline.check;

import dev.faultline.check.LinearizationSearch.End;
import dev.faultline.history.Operation;
import java.util.Arrays;
import java.util.List;

/**
 * The longest linearizable prefix of a history.
 *
 * @param order the operations that had returned a result by then, and those still open that had
 *     taken effect, with an unknown outcome, in an order that explains the results
 * @param next the operation whose result no longer fits
 * @param certain whether that is proven; otherwise a search gave up, and a later result may be the
 *     first that does not fit
 */
record LongestLinearizablePrefix(List<Operation> order, Operation next, boolean certain) {
  // The step limit of one search: a base amount plus an amount per operation.
  private static final long STEPS = 20_000;
  private static final long STEPS_EACH = 20;
  private static final long WORDS = 2_000_000;

  /**
   * Finds the longest linearizable prefix of a non-linearizable history by binary search.
   *
   * @param suspect the time at which the history probably stops being linearizable, in virtual
   *     nanoseconds; the search starts there
   */
  static LongestLinearizablePrefix of(SubHistory<?, ?, ?> part, long suspect) {
    List<Operation> completed = part.completed();
    List<Operation> order = List.of();
    boolean certain = true;
    int good = 0;
    int bad = completed.size();
    int middle = (int) completed.stream().filter(one -> one.completed() <= suspect).count();
    while (bad - good > 1) {
      middle = Math.clamp(middle, good + 1, bad - 1);
      Attempt attempt = attempt(part.until(completed.get(middle - 1)).number(true, WORDS));
      if (attempt.end() == End.FOUND) {
        good = middle;
        order = attempt.order();
      } else {
        bad = middle;
        certain = attempt.end() == End.EXHAUSTED;
      }
      middle = (good + bad) >>> 1;
    }
    return new LongestLinearizablePrefix(order, completed.get(bad - 1), certain);
  }

  /** Returns the empty prefix, followed by the operation that completes a contradiction. */
  static LongestLinearizablePrefix unsearched(NonLinearizableSubset contradiction) {
    long time = contradiction.detectionTime();
    Operation last =
        contradiction.operations().stream()
            .filter(each -> each.completed() == time)
            .findFirst()
            .orElse(contradiction.named().getLast());
    return new LongestLinearizablePrefix(List.of(), last, false);
  }

  private record Attempt(End end, List<Operation> order) {}

  private static Attempt attempt(HistoryPartition<?, ?, ?> partition) {
    End end = End.GAVE_UP;
    for (boolean heuristic : new boolean[] {true, false}) {
      LinearizationSearchBudget budget =
          new LinearizationSearchBudget(STEPS + STEPS_EACH * partition.size(), WORDS);
      LinearizationSearch search = new LinearizationSearch(partition, heuristic, budget);
      end = search.run();
      if (end == End.FOUND) {
        return new Attempt(end, Arrays.stream(search.order()).mapToObj(partition::at).toList());
      }
    }
    return new Attempt(end, List.of());
  }
}
