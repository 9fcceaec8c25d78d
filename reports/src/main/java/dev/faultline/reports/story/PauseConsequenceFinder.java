package dev.faultline.reports.story;

import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Recording;
import dev.faultline.trace.Level;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds what others concluded about a paused node, for example that its lease expired. */
final class PauseConsequenceFinder {
  private PauseConsequenceFinder() {}

  /**
   * Returns what other nodes concluded about a node while it was paused. Among their facts that
   * name the paused node, it picks the fact type that was the last to appear, because earlier types
   * tend to result from messages that were still in flight.
   *
   * @return the first fact of that type, and the first equal fact of each other node; may be empty
   */
  static List<Reported> conclusion(Recording recording, FaultSpan pause) {
    Pattern name =
        Pattern.compile(
            pause.nodes().stream()
                .map(NodeId::name)
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?<![\\w-])(", ")(?![\\w-])")));
    List<Reported> naming =
        BinarySearch.since(pause.from(), recording.facts(), Reported::time).stream()
            .takeWhile(fact -> fact.time() < pause.to())
            .filter(fact -> !(fact.fact() instanceof Level) && !pause.nodes().contains(fact.node()))
            .filter(fact -> name.matcher(fact.fact().describe()).find())
            .toList();
    Set<Class<?>> kinds = new HashSet<>();
    Set<NodeId> reporters = new HashSet<>();
    return naming.stream()
        .filter(fact -> kinds.add(fact.fact().getClass()))
        .reduce((earlier, later) -> later)
        .map(last ->
            naming.stream()
                .filter(fact -> fact.fact().equals(last.fact()))
                .filter(fact -> reporters.add(fact.node()))
                .toList())
        .orElse(List.of());
  }
}
