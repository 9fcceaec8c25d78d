package dev.faultline.output.record;

import dev.faultline.execution.TraceStepFormatter;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceEntry.Handled;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * A log for ShiViz (bestchai.bitbucket.io/shiviz): the regular expression that parses it, an empty
 * line, and for each event its text and its vector clock. The clocks encode the happens-before
 * order.
 */
final class ShivizTraceFormat implements TraceFormat {
  private static final String EXPRESSION = "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})";

  @Override
  public void write(List<TraceEntry> entries, Appendable out) throws IOException {
    out.append(EXPRESSION).append("\n\n");
    Map<Long, StringJoiner> facts = facts(entries);
    Map<Long, SortedMap<NodeId, Long>> clockOfEvent = new HashMap<>();
    Map<NodeId, SortedMap<NodeId, Long>> clockOfNode = new HashMap<>();
    for (TraceEntry entry : entries) {
      if (entry instanceof Handled handled && !TraceParticipantFinder.isFault(handled)) {
        SortedMap<NodeId, Long> clock =
            clockOfNode.computeIfAbsent(handled.node(), node -> new TreeMap<>());
        clockOfEvent
            .getOrDefault(handled.cause(), new TreeMap<>())
            .forEach((node, time) -> clock.merge(node, time, Math::max));
        clock.merge(handled.node(), 1L, Long::sum);
        clockOfEvent.put(handled.id(), new TreeMap<>(clock));
        write(handled, Optional.ofNullable(facts.get(handled.id())), clock, out);
      }
    }
  }

  private static Map<Long, StringJoiner> facts(List<TraceEntry> entries) {
    Map<Long, StringJoiner> facts = new HashMap<>();
    for (TraceEntry entry : entries) {
      if (entry instanceof Reported reported) {
        facts
            .computeIfAbsent(reported.event(), event -> new StringJoiner(", ", ": ", ""))
            .add(reported.fact().describe().replace('\n', ' '));
      }
    }
    return facts;
  }

  private static void write(
      Handled handled, Optional<StringJoiner> facts, SortedMap<NodeId, Long> clock, Appendable out)
      throws IOException {
    out.append(Durations.format(Duration.ofNanos(handled.time())))
        .append(' ')
        .append(TraceStepFormatter.of(handled))
        .append(facts.map(StringJoiner::toString).orElse(""))
        .append('\n')
        .append(handled.node().name())
        .append(' ');
    StringJoiner times = new StringJoiner(", ", "{", "}");
    clock.forEach((node, time) -> times.add("\"" + node.name() + "\": " + time));
    out.append(times.toString()).append('\n');
  }
}
