package dev.faultline.maelstrom.workload.set;

import dev.faultline.maelstrom.message.Json;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The result of a read. It holds ranges, because a history of lists would grow with the square of
 * its length.
 *
 * @param ranges the integers, in ascending order
 * @param duplicates the integers that occurred more than once, in ascending order
 * @param others the values that are no integers of 64 bits, as JSON; no client adds such a value
 */
public record Elements(
    NodeId node, List<Range> ranges, List<Range> duplicates, List<String> others) {
  private static final int MAX_SHOWN = 8;

  /** Consecutive integers, including both ends. */
  public record Range(long first, long last) {
    LongStream values() {
      return LongStream.rangeClosed(first, last);
    }

    @Override
    public String toString() {
      return first == last ? Long.toString(first) : first + ".." + last;
    }
  }

  public Elements {
    ranges = List.copyOf(ranges);
    duplicates = List.copyOf(duplicates);
    others = List.copyOf(others);
  }

  /** Reads a JSON array, or {@code null} as an empty one. */
  static Elements of(NodeId node, JsonNode array) {
    long[] integers = new long[array.size()];
    int count = 0;
    List<String> others = new ArrayList<>();
    for (JsonNode value : array) {
      if (value.isIntegralNumber() && value.canConvertToLong()) {
        integers[count++] = value.longValue();
      } else {
        others.add(Json.excerpt(value));
      }
    }
    Arrays.sort(integers, 0, count);
    LongStream.Builder repeated = LongStream.builder();
    for (int i = 1; i < count; i++) {
      if (integers[i] == integers[i - 1]) {
        repeated.add(integers[i]);
      }
    }
    return new Elements(
        node, ranges(Arrays.copyOf(integers, count)), ranges(repeated.build().toArray()), others);
  }

  private static List<Range> ranges(long[] sorted) {
    List<Range> ranges = new ArrayList<>();
    int first = 0;
    for (int i = 1; i <= sorted.length; i++) {
      if (i == sorted.length || (sorted[i] != sorted[i - 1] && sorted[i] - 1 != sorted[i - 1])) {
        ranges.add(new Range(sorted[first], sorted[i - 1]));
        first = i;
      }
    }
    return ranges;
  }

  boolean contains(long element) {
    int low = 0;
    int high = ranges.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      Range range = ranges.get(middle);
      if (element < range.first()) {
        high = middle - 1;
      } else if (element > range.last()) {
        low = middle + 1;
      } else {
        return true;
      }
    }
    return false;
  }

  /** Returns the first elements, such as {@code [0..4, 7]}. */
  String excerpt() {
    String rest = ranges.size() + others.size() > MAX_SHOWN ? ", …]" : "]";
    return Stream.concat(ranges.stream().map(Range::toString), others.stream())
        .limit(MAX_SHOWN)
        .collect(Collectors.joining(", ", "[", rest));
  }
}
