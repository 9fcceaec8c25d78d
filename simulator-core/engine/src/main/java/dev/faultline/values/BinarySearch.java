package dev.faultline.values;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Binary search with a predicate. */
public final class BinarySearch {
  private BinarySearch() {}

  /** Counts the indexes below a size that pass a test, given that they precede all that fail it. */
  public static int countWhile(int size, IntPredicate test) {
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (test.test(middle)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Counts the elements that pass a test, given that they precede all that fail it. */
  public static <T> int countWhile(List<T> list, Predicate<T> test) {
    return countWhile(list.size(), index -> test.test(list.get(index)));
  }

  /** Returns the elements at or after a time, of a list that is sorted by time. */
  public static <T> List<T> since(long from, List<T> list, ToLongFunction<T> time) {
    return list.subList(countWhile(list, each -> time.applyAsLong(each) < from), list.size());
  }

  /** Returns the periods that end after one time and begin before another, of consecutive ones. */
  public static <T> List<T> overlapping(
      long from, long to, List<T> periods, ToLongFunction<T> start, ToLongFunction<T> end) {
    List<T> later = since(from + 1, periods, end);
    return later.subList(0, countWhile(later, each -> start.applyAsLong(each) < to));
  }
}
