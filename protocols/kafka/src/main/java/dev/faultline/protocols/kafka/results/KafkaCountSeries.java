package dev.faultline.protocols.kafka.results;

import dev.faultline.figures.Panel;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.GroupFigures;
import dev.faultline.protocols.kafka.results.KafkaRunMetrics.PartitionSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A count over virtual time. It is 0 at first, and keeps each value until the next change. */
record KafkaCountSeries(NavigableMap<Long, Long> changes) {
  /** Returns the highest lag of any of the groups. */
  static KafkaCountSeries lag(List<GroupFigures> groups) {
    NavigableMap<Long, Long> highest = new TreeMap<>();
    List<KafkaCountSeries> curves = new ArrayList<>();
    for (GroupFigures group : groups) {
      NavigableMap<Long, Long> samples = new TreeMap<>();
      group.lag().forEach(sample -> samples.put(sample.time(), sample.records()));
      curves.add(new KafkaCountSeries(samples));
      highest.putAll(samples);
    }
    highest.replaceAll(
        (time, any) -> curves.stream().mapToLong(curve -> curve.at(time)).max().orElse(0));
    return new KafkaCountSeries(highest);
  }

  /** Returns how many of the spans are open. */
  static KafkaCountSeries open(Stream<PartitionSpan> spans) {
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
    return new KafkaCountSeries(counts);
  }

  /** Returns how many partitions of the users' topics have no leader. */
  static KafkaCountSeries leaderless(KafkaMetricCalculator log) {
    return open(
        log.figures().partitions().stream()
            .filter(each -> !each.isInternal())
            .flatMap(each -> each.leaderless(log.end()).stream()));
  }

  private long at(long time) {
    Map.Entry<Long, Long> last = changes.floorEntry(time);
    return last == null ? 0 : last.getValue();
  }

  Panel.Line line(String name) {
    return new Panel.Line(
        name,
        Stream.concat(Stream.of(0L), changes.tailMap(0L, false).keySet().stream())
            .map(time -> new Panel.Point((double) time, (double) at(time)))
            .toList());
  }
}
