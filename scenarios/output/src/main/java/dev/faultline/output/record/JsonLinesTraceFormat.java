package dev.faultline.output.record;

import dev.faultline.trace.TraceEntry;
import java.io.IOException;
import java.util.List;

/** The trace format of {@code trace.jsonl}: one JSON object per step. */
final class JsonLinesTraceFormat implements TraceFormat {
  @Override
  public void write(List<TraceEntry> entries, Appendable out) throws IOException {
    for (TraceEntry entry : entries) {
      out.append(Trace.line(entry)).append('\n');
    }
  }
}
