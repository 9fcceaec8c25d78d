package dev.faultline.consistency;

import java.util.List;
import java.util.function.Predicate;

/** Binary search with a predicate. */
final class SortedLists {
  private SortedLists() {}

  /** Counts the elements that pass a test, given that they precede all that fail it. */
  static <T> int countWhile(List<T> list, Predicate<T> test) {
    int low = 0;
    int high = list.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (test.test(list.get(middle))) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
