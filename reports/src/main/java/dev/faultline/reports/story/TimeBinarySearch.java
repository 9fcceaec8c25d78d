package dev.faultline.reports.story;

import java.util.List;
import java.util.function.ToLongFunction;

/** Binary search in a list that is sorted by time. */
public final class TimeBinarySearch {
  private TimeBinarySearch() {}

  /** Returns the elements at or after the given time. */
  public static <T> List<T> since(long moment, List<T> all, ToLongFunction<T> time) {
    int low = 0;
    int high = all.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (time.applyAsLong(all.get(middle)) < moment) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return all.subList(low, all.size());
  }
}
