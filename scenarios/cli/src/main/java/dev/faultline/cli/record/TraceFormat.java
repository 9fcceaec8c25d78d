package dev.faultline.cli.record;

import dev.faultline.trace.TraceEntry;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;

/** A form in which people read the steps of a run, or a tool does. */
public interface TraceFormat {
  /**
   * Writes steps.
   *
   * @param entries in order; what they refer to may be missing
   * @param out gets text with a line feed at the end of each line
   */
  void write(List<TraceEntry> entries, Appendable out) throws IOException;

  /** The length in characters above which the tool refuses a text; empty for no limit. */
  default OptionalInt mostCharacters() {
    return OptionalInt.empty();
  }

  /** The formats by their names. */
  enum Name {
    /** For people: a step a line. */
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
        case TEXT -> new TextTrace();
        case JSONL -> new JsonLinesTrace();
        case MERMAID -> new MermaidTrace();
        case SHIVIZ -> new ShivizTrace();
        case PERFETTO -> new PerfettoTrace();
      };
    }
  }
}
