package dev.faultline.reports.story;

import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.Story.Gap;
import dev.faultline.trace.ByteStreamSegment;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Level;
import dev.faultline.trace.ScenarioDefinedFact;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds what nodes did more often in an interval than before it, which shows where they are stuck.
 * Heartbeats and similar events keep their usual rate and are excluded.
 */
record RepeatedEventFinder(Recording recording, Gap gap) {

  /**
   * A fact or message that recurred in the interval.
   *
   * @param since the time of its first occurrence, in virtual nanoseconds
   * @param first the event of its first occurrence
   * @param last the event of its last occurrence
   * @param words describes the first occurrence, to follow the node's name
   * @param times the number of occurrences
   * @param excess the number of occurrences beyond the earlier rate
   */
  record Repetition(
      NodeId node, long since, long first, long last, String words, long times, double excess) {
    /** Returns what follows the node's name: {@code "had no entry 100 (453 times in all)"}. */
    String sentence() {
      return times == 1 ? words : words + " (" + times + " times in all)";
    }
  }

  /** Counts how often one fact or message occurred before the examined interval, and within it. */
  private static final class Count {
    private long before;
    private long within;
    private long since;
    private long first;
    private long last;
    private String words = "";
  }

  private record Kind(NodeId node, String of) {}

  /** Returns the repeated facts, the most unusual first. Gauges are charted separately. */
  List<Repetition> facts() {
    Map<Kind, Count> counts = new LinkedHashMap<>();
    ContentFormatter formatter = new ContentFormatter(part -> false);
    for (Reported fact : recording.facts()) {
      if (fact.fact() instanceof Level) {
        continue;
      }
      String meaning =
          fact.fact() instanceof ScenarioDefinedFact named
              ? named.name()
              : fact.fact().getClass().getName();
      Kind kind = new Kind(fact.node(), meaning);
      Count count = count(counts, kind, fact.time(), fact.event());
      if (count.within == 1 && count.first == fact.event()) {
        count.words = formatter.fact(fact.fact());
      }
    }
    return repetitions(counts);
  }

  /** Returns the repeated messages between nodes other than clients, the most unusual first. */
  List<Repetition> messages(Set<NodeId> clients) {
    Map<Kind, Count> counts = new LinkedHashMap<>();
    for (Step step : recording.steps()) {
      NodeId sender = step.peer();
      if (step.kind() == EventKind.MESSAGE
          && sender != null
          && !clients.contains(sender)
          && !clients.contains(step.node())) {
        String what =
            step.content() instanceof ByteStreamSegment segment ? segment.describe() : step.type();
        Kind kind = new Kind(sender, "sent " + what + " to " + step.node());
        count(counts, kind, step.time(), step.event()).words = kind.of();
      }
    }
    return repetitions(counts);
  }

  private Count count(Map<Kind, Count> counts, Kind kind, long time, long event) {
    Count count = counts.computeIfAbsent(kind, added -> new Count());
    if (time < gap.from()) {
      count.before++;
    } else if (time <= gap.to()) {
      if (count.within++ == 0) {
        count.first = event;
        count.since = time;
      }
      count.last = event;
    }
    return count;
  }

  private List<Repetition> repetitions(Map<Kind, Count> counts) {
    double lengthRatio = gap.from() == 0 ? 0 : (double) (gap.to() - gap.from()) / gap.from();
    return counts.entrySet().stream()
        .map(each -> repetition(each.getKey(), each.getValue(), lengthRatio))
        .filter(repetition -> repetition.excess() > 0)
        .sorted(Comparator.comparingDouble(Repetition::excess).reversed())
        .toList();
  }

  private static Repetition repetition(Kind kind, Count count, double lengthRatio) {
    double excess = count.within - count.before * lengthRatio;
    return new Repetition(
        kind.node(), count.since, count.first, count.last, count.words, count.within, excess);
  }
}
