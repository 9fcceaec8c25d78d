package dev.faultline.output.record;

import dev.faultline.trace.EventKind;
import dev.faultline.trace.Level;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceEntry.Handled;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;

/**
 * A sequence diagram (mermaid.js.org): messages as they arrive, with a cross where they are lost,
 * and what nodes report. Timers, disks and gauges are left out.
 */
final class MermaidTraceFormat implements TraceFormat {
  /** Mermaid's default of {@code maxTextSize}. */
  private static final int MAX_CHARACTERS = 50_000;

  @Override
  public OptionalInt mostCharacters() {
    return OptionalInt.of(MAX_CHARACTERS);
  }

  @Override
  public void write(List<TraceEntry> entries, Appendable out) throws IOException {
    SortedSet<NodeId> nodes = TraceParticipantFinder.of(entries);
    out.append("sequenceDiagram\n");
    for (NodeId node : nodes) {
      out.append("  participant ").append(node.name()).append('\n');
    }
    for (TraceEntry entry : entries) {
      Optional<String> line = line(entry);
      if (line.isPresent()) {
        out.append("  ").append(line.get()).append('\n');
      }
    }
  }

  private static Optional<String> line(TraceEntry entry) {
    return switch (entry) {
      case Handled handled -> handled(handled);
      case Lost lost ->
          Optional.of(arrow(lost.from(), "-x", lost.to(), lost.type() + " (" + lost.why() + ")"));
      case Reported reported when reported.fact() instanceof Level -> Optional.empty();
      case Reported reported -> Optional.of(note(reported.node(), reported.fact().describe()));
      case TraceEntry.Sent sent -> Optional.empty(); // it arrives, or is lost
    };
  }

  private static Optional<String> handled(Handled handled) {
    EventKind kind = handled.kind();
    if (kind == EventKind.MESSAGE) {
      return handled.peer().map(from -> arrow(from, "->>", handled.node(), handled.type()));
    }
    if (kind == EventKind.OPERATION) {
      return Optional.of(note(handled.node(), "asks for " + handled.content()));
    }
    String moment = kind == EventKind.FAULT ? " begins" : " ends";
    return TraceParticipantFinder.isFault(handled)
        ? handled.peer().map(node -> note(node, handled.type() + moment))
        : Optional.empty();
  }

  private static String arrow(NodeId from, String arrow, NodeId to, String text) {
    return from.name() + arrow + to.name() + ": " + escaped(text);
  }

  private static String note(NodeId node, String text) {
    return "Note over " + node.name() + ": " + escaped(text);
  }

  /** Escapes {@code #} and {@code ;}, which are special in Mermaid, as entity codes. */
  private static String escaped(String text) {
    return text.replace("#", "#35\0").replace(";", "#59;").replace('\0', ';').replace('\n', ' ');
  }
}
