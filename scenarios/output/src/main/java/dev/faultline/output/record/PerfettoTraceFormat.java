package dev.faultline.output.record;

import dev.faultline.trace.EventKind;
import dev.faultline.trace.Level;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceEntry.Handled;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.trace.TraceEntry.Sent;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import tools.jackson.core.JsonGenerator;

/**
 * A timeline for ui.perfetto.dev, in the Trace Event Format of Chrome: a process for each node, a
 * slice for each handler, an arrow for each message that arrives, a point for each fact, a curve
 * for each gauge, and a bar for each fault.
 */
final class PerfettoTraceFormat implements TraceFormat {
  /** The longest that a handler's slice is drawn; handlers themselves take no virtual time. */
  private static final long SLICE_NANOS = 50_000;

  /**
   * The offset between handlers of the same node and instant. Perfetto binds an arrow to the
   * topmost slice of its instant, and may round a timestamp down by a nanosecond.
   */
  private static final long STEP_NANOS = 10;

  private static final int FAULTS = 0;

  @Override
  public void write(List<TraceEntry> entries, Appendable out) throws IOException {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JsonHelpers.lines(text)) {
      json.writeStartObject();
      json.writeStringProperty("displayTimeUnit", "ms");
      json.writeArrayPropertyStart("traceEvents");
      new Timeline(json, entries).write();
      json.writeEndArray();
      json.writeEndObject();
      JsonHelpers.end(json);
    }
    out.append(text.getBuffer());
  }

  /** The drawn start and length of a handler, in nanoseconds. */
  private static final class Slice {
    private final Handled handled;
    private final long start;
    private long length = SLICE_NANOS;

    Slice(Handled handled, long start) {
      this.handled = handled;
      this.start = start;
    }
  }

  /** Writes the events of one trace file. */
  private static final class Timeline {
    private final JsonGenerator json;
    private final List<TraceEntry> entries;
    private final Map<NodeId, Integer> processes = new TreeMap<>();

    /** The drawn slice of each handler, by event number. Never iterated. */
    private final Map<Long, Slice> slices = new HashMap<>();

    Timeline(JsonGenerator json, List<TraceEntry> entries) {
      this.json = json;
      this.entries = entries;
      for (NodeId node : TraceParticipantFinder.of(entries)) {
        processes.put(node, processes.size() + 1);
      }
      placeSlices();
    }

    private void placeSlices() {
      Map<NodeId, Slice> latest = new HashMap<>();
      Map<Long, Long> sentAt = new HashMap<>();
      for (TraceEntry entry : entries) {
        if (entry instanceof Sent sent && sent.message() > 0) {
          sentAt.put(sent.message(), drawnAt(sent.event(), sent.from(), sent.time()));
        } else if (entry instanceof Handled handled && !TraceParticipantFinder.isFault(handled)) {
          // Without latency, an arrow from a slice that was moved would point backwards.
          long start = Math.max(handled.time(), sentAt.getOrDefault(handled.message(), 0L));
          Slice before = latest.get(handled.node());
          if (before != null) {
            start = Math.max(start, before.start + STEP_NANOS);
            before.length = Math.min(SLICE_NANOS, start - before.start - 1);
          }
          Slice slice = new Slice(handled, start);
          latest.put(handled.node(), slice);
          slices.put(handled.id(), slice);
        }
      }
    }

    /** Returns when to draw an action of a handler: no earlier than the start of its slice. */
    private long drawnAt(long event, NodeId node, long time) {
      Slice slice = slices.get(event);
      return slice != null && slice.handled.node().equals(node)
          ? Math.max(time, slice.start)
          : time;
    }

    void write() {
      name(FAULTS, "faults");
      processes.forEach((node, process) -> name(process, node.name()));
      for (TraceEntry entry : entries) {
        switch (entry) {
          case Handled handled when TraceParticipantFinder.isFault(handled) -> fault(handled);
          case Handled handled -> slice(handled);
          case Reported reported -> fact(reported);
          case Sent sent -> {
            long time = drawnAt(sent.event(), sent.from(), sent.time());
            flow("s", sent.type(), sent.from(), time, sent.message());
          }
          case Lost lost -> {
            String name = lost.type() + " to " + lost.to() + ": " + lost.why();
            begin("i", name, lost.from(), lost.event(), lost.time());
            json.writeStringProperty("s", "t");
            json.writeEndObject();
          }
        }
      }
    }

    private void name(int process, String name) {
      json.writeStartObject();
      json.writeStringProperty("ph", "M");
      json.writeStringProperty("name", "process_name");
      json.writeNumberProperty("pid", process);
      json.writeObjectPropertyStart("args");
      json.writeStringProperty("name", name);
      json.writeEndObject();
      json.writeEndObject();
    }

    private void slice(Handled handled) {
      Slice slice = Objects.requireNonNull(slices.get(handled.id()));
      start("X", handled.type(), process(handled.node()), slice.start);
      json.writeNumberProperty("dur", micros(slice.length));
      json.writeObjectPropertyStart("args");
      json.writeNumberProperty("event", handled.id());
      json.writeStringProperty("content", handled.content());
      json.writeEndObject();
      json.writeEndObject();
      if (handled.message() > 0) {
        flow("f", handled.type(), handled.node(), slice.start, handled.message());
      }
    }

    private void fact(Reported reported) {
      if (reported.fact() instanceof Level level) {
        begin("C", level.level(), reported.node(), reported.event(), reported.time());
        json.writeObjectPropertyStart("args");
        json.writeNumberProperty("value", level.value());
        json.writeEndObject();
      } else {
        begin("i", reported.fact().describe(), reported.node(), reported.event(), reported.time());
        json.writeStringProperty("s", "t");
      }
      json.writeEndObject();
    }

    /** Writes one end of a message arrow, which binds to the slice at that time. */
    private void flow(String phase, String type, NodeId node, long time, long message) {
      start(phase, type, process(node), time);
      json.writeStringProperty("cat", "message");
      json.writeNumberProperty("id", message);
      if (phase.equals("f")) {
        json.writeStringProperty("bp", "e");
      }
      json.writeEndObject();
    }

    /** Writes a fault as an async event, because faults may overlap and slices may not. */
    private void fault(Handled handled) {
      boolean begins = handled.kind() == EventKind.FAULT;
      start(begins ? "b" : "e", handled.type(), FAULTS, handled.time());
      json.writeStringProperty("cat", "fault");
      json.writeStringProperty("id", handled.type());
      json.writeEndObject();
    }

    private void begin(String phase, String name, NodeId node, long event, long time) {
      start(phase, name, process(node), drawnAt(event, node, time));
    }

    private void start(String phase, String name, int process, long time) {
      json.writeStartObject();
      json.writeStringProperty("ph", phase);
      json.writeStringProperty("name", name);
      json.writeNumberProperty("pid", process);
      json.writeNumberProperty("tid", 1);
      json.writeNumberProperty("ts", micros(time));
    }

    private int process(NodeId node) {
      return processes.getOrDefault(node, FAULTS);
    }

    private static BigDecimal micros(long nanos) {
      return BigDecimal.valueOf(nanos, 3);
    }
  }
}
