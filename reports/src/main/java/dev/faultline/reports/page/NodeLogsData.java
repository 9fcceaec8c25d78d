package dev.faultline.reports.page;

import dev.faultline.recording.NodeLog;
import dev.faultline.recording.NodeLog.Line;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The merged logs of all nodes; {@code reports/page/src/node-logs/data.ts} documents each field.
 */
record NodeLogsData(
    List<Long> event,
    List<Long> time,
    List<Integer> node,
    List<Boolean> mark,
    List<String> text,
    long omitted) {
  /** The size of all logs on a page, before compression. */
  private static final int MAX_CHARACTERS = 8_000_000;

  /** The approximate size of a line's other columns. */
  private static final int LINE_OVERHEAD = 30;

  /**
   * Packs the logs, if there are any.
   *
   * @param focus the virtual time around which a long log is kept
   * @param share the number of runs on the page
   */
  static Optional<String> deflated(List<NodeLog> logs, NodeIndex nodes, long focus, int share) {
    if (logs.isEmpty()) {
      return Optional.empty();
    }
    List<Line> lines =
        logs.stream()
            .flatMap(
                log -> around(log.lines(), focus, MAX_CHARACTERS / share / logs.size()).stream())
            .sorted(Comparator.comparingLong(Line::event).thenComparingLong(Line::time))
            .toList();
    NodeLogsData data =
        new NodeLogsData(
            lines.stream().map(Line::event).toList(),
            lines.stream().map(line -> ReportPageData.micros(line.time())).toList(),
            lines.stream().map(line -> nodes.of(line.node())).toList(),
            lines.stream().map(Line::isMark).toList(),
            lines.stream().map(Line::text).toList(),
            logs.stream().mapToLong(log -> log.dropped() + log.lines().size()).sum()
                - lines.size());
    return Optional.of(
        Packed.deflated(List.of(JsonValues.text(data).getBytes(StandardCharsets.UTF_8))));
  }

  /** Spends a budget of characters on the lines up to a time, and the rest on those after it. */
  static List<Line> around(List<Line> lines, long focus, int budget) {
    int to = (int) lines.stream().takeWhile(line -> line.time() <= focus).count();
    int from = to;
    int left = budget;
    while (left > 0 && to - from < lines.size()) {
      left -= lines.get(from > 0 ? --from : to++).text().length() + LINE_OVERHEAD;
    }
    return lines.subList(from, to);
  }
}
