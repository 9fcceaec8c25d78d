package dev.faultline.output.record;

import dev.faultline.trace.TraceEntry;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/** An output format for the steps of a run. */
public interface TraceFormat {
  /**
   * Writes steps.
   *
   * @param entries the steps in order; they may refer to steps that were filtered out
   * @param out receives lines that end with a line feed
   */
  void write(List<TraceEntry> entries, Appendable out) throws IOException;

  /** Returns the most characters that the viewer of this format accepts; empty for no limit. */
  default OptionalInt mostCharacters() {
    return OptionalInt.empty();
  }

  /** The values of {@code trace --format}. */
  enum Name {
    /** Plain text, one step per line. */
    TEXT,
    /** For programs: the lines of {@code trace.jsonl}. */
    JSONL,
    /** A sequence diagram in Markdown pages and on mermaid.live. */
    MERMAID,
    /** A space-time diagram in ShiViz. */
    SHIVIZ,
    /** A timeline in ui.perfetto.dev. */
    PERFETTO;

    public TraceFormat format() {
      return switch (this) {
        case TEXT -> new TextTraceFormat();
        case JSONL -> new JsonLinesTraceFormat();
        case MERMAID -> new MermaidTraceFormat();
        case SHIVIZ -> new ShivizTraceFormat();
        case PERFETTO -> new PerfettoTraceFormat();
      };
    }
  }
}
