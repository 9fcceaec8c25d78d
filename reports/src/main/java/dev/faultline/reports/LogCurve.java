package dev.faultline.reports;

import dev.faultline.partitioned.LogAnalysis;
import dev.faultline.partitioned.LogFigures.GroupFigures;
import dev.faultline.partitioned.LogFigures.PartitionSpan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A count over virtual time. It is 0 at first, and keeps each value until the next change. */
public record LogCurve(NavigableMap<Long, Long> changes) {
  /** The most intervals that a curve resolves, which bounds the size of images and pages. */
  private static final int RESOLUTION = 2_000;

  /** Returns the highest lag of any of the groups. */
  public static LogCurve lag(List<GroupFigures> groups) {
    NavigableMap<Long, Long> highest = new TreeMap<>();
    List<LogCurve> curves = new ArrayList<>();
    for (GroupFigures group : groups) {
      NavigableMap<Long, Long> samples = new TreeMap<>();
      group.lag().forEach(sample -> samples.put(sample.time(), sample.records()));
      curves.add(new LogCurve(samples));
      highest.putAll(samples);
    }
    highest.replaceAll(
        (time, any) -> curves.stream().mapToLong(curve -> curve.at(time)).max().orElse(0));
    return new LogCurve(highest).coarsened();
  }

  /** Returns how many of the spans are open. */
  public static LogCurve open(Stream<PartitionSpan> spans) {
    NavigableMap<Long, Long> counts = new TreeMap<>();
    spans.forEach(span -> {
      counts.merge(span.from(), 1L, Long::sum);
      counts.merge(span.to(), -1L, Long::sum);
    });
    long count = 0;
    for (Map.Entry<Long, Long> change : counts.entrySet()) {
      count += change.getValue();
      change.setValue(count);
    }
    return new LogCurve(counts).coarsened();
  }

  /** Returns how many partitions of the users' topics have no leader. */
  public static LogCurve leaderless(LogAnalysis log) {
    return open(
        log.figures().partitions().stream()
            .filter(each -> !each.isInternal())
            .flatMap(each -> each.leaderless(log.end()).stream()));
  }

  long at(long time) {
    Map.Entry<Long, Long> last = changes.floorEntry(time);
    return last == null ? 0 : last.getValue();
  }

  long peak() {
    return changes.values().stream().mapToLong(Long::longValue).max().orElse(0);
  }

  /** Keeps the highest and the last change of each interval, so that no peak is lost or widened. */
  private LogCurve coarsened() {
    if (changes.size() <= RESOLUTION) {
      return this;
    }
    long length = changes.lastKey() / RESOLUTION + 1;
    NavigableMap<Long, Long> kept = new TreeMap<>();
    for (long from = 0; from <= changes.lastKey(); from += length) {
      SortedMap<Long, Long> part = changes.subMap(from, from + length);
      if (!part.isEmpty()) {
        Map.Entry<Long, Long> highest =
            Collections.max(part.entrySet(), Map.Entry.comparingByValue());
        kept.put(highest.getKey(), highest.getValue());
        kept.putAll(part.tailMap(part.lastKey()));
      }
    }
    return new LogCurve(kept);
  }
}
