package dev.faultline.cli.command.inspect;

import dev.faultline.output.record.TraceParticipantFinder;
import dev.faultline.scenario.tree.SpellingSuggester;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Filters trace entries, and collects the names it sees in order to detect misspelt ones. */
final class TraceFilter {
  private final long from;
  private final long to;
  private final List<String> nodes;
  private final List<String> types;
  private final List<String> hidden;
  private final Set<String> seenNodes = new TreeSet<>();
  private final Set<String> seenTypes = new TreeSet<>();
  private long seenUntil;

  /** Creates a filter; an empty list of {@code nodes} or {@code types} shows all of them. */
  TraceFilter(
      @Nullable Duration from,
      @Nullable Duration to,
      List<String> nodes,
      List<String> types,
      List<String> hidden) {
    this.from = from == null ? 0 : from.toNanos();
    this.to = to == null ? Long.MAX_VALUE : to.toNanos();
    this.nodes = nodes;
    this.types = types;
    this.hidden = hidden;
  }

  boolean keeps(TraceEntry entry) {
    String type = type(entry);
    List<String> with = TraceParticipantFinder.of(entry).stream().map(NodeId::name).toList();
    seenUntil = entry.time();
    seenTypes.add(type);
    seenNodes.addAll(with);
    return entry.time() >= from
        && entry.time() < to
        && (types.isEmpty() || types.contains(type))
        && !hidden.contains(type)
        && (nodes.isEmpty() || with.stream().anyMatch(nodes::contains));
  }

  /** Returns whether the run is past {@code --to} and every requested name has been seen. */
  boolean isDone() {
    return seenUntil >= to && unseen().isEmpty();
  }

  /** Returns an error, with a suggestion, if a requested node or type was never seen. */
  Optional<String> unseen() {
    return Stream.concat(
            unseen("no node is called", nodes, seenNodes),
            unseen(
                "no step is of the type",
                Stream.concat(types.stream(), hidden.stream()).toList(),
                seenTypes))
        .findFirst();
  }

  private static Stream<String> unseen(String what, List<String> asked, Collection<String> seen) {
    return asked.stream()
        .filter(name -> !seen.contains(name))
        .map(name -> what + " '" + name + "'" + SpellingSuggester.hint(name, seen));
  }

  private static String type(TraceEntry entry) {
    return switch (entry) {
      case TraceEntry.Handled handled -> handled.type();
      case TraceEntry.Reported reported -> reported.fact().getClass().getSimpleName();
      case TraceEntry.Sent sent -> sent.type();
      case TraceEntry.Lost lost -> lost.type();
    };
  }
}
