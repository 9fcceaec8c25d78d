package dev.faultline.output.record;

import dev.faultline.execution.TraceStepFormatter;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.Durations;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The plain-text trace format: one step per line. */
final class TextTraceFormat implements TraceFormat {
  @Override
  public void write(List<TraceEntry> entries, Appendable out) throws IOException {
    for (TraceEntry entry : entries) {
      String time = Durations.format(Duration.ofNanos(entry.time()));
      long event = TraceStepFormatter.event(entry);
      String number = event == 0 ? "" : "#" + event;
      out.append(
          String.format(Locale.ROOT, "%10s %8s  %s\n", time, number, TraceStepFormatter.of(entry)));
    }
  }
}
