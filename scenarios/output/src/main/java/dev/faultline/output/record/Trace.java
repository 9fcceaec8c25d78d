package dev.faultline.output.record;

import dev.faultline.recording.Happening;
import dev.faultline.recording.Recording;
import dev.faultline.reports.page.JsonValues;
import dev.faultline.simulation.RunResult;
import dev.faultline.trace.TraceEntry;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JsonGenerator;

/** A bounded trace: the last steps before a violation or the run's end, and earlier facts. */
public final class Trace implements Consumer<TraceEntry> {
  /** The number of most recent steps that are kept. */
  public static final int STEPS = 20_000;

  /** The most facts that are kept from before those steps. */
  public static final int FACTS = 100_000;

  private static final Pattern EARLIER_FACTS = Pattern.compile("\"earlierFacts\":([0-9]{1,9})");

  private final Deque<TraceEntry> steps = new ArrayDeque<>();
  private final Deque<TraceEntry.Reported> earlierFacts = new ArrayDeque<>();
  private long seen;
  private long facts;
  private final String end;

  /** Creates a trace that ends at a violation. */
  public Trace() {
    this("violation");
  }

  /** Creates a trace; {@code end} is the word for where it ends, such as {@code "violation"}. */
  Trace(String end) {
    this.end = end;
  }

  /** Builds the trace of a recording, converting only the retained steps to text. */
  static Trace of(Recording recording, String end) {
    Trace trace = new Trace(end);
    List<Happening> all = recording.happenings();
    List<Happening> last = all.subList(Math.max(0, all.size() - STEPS), all.size());
    trace.seen = recording.forgotten() + all.size() - last.size();
    trace.facts = recording.skippedFacts();
    long factsAmongLast = last.stream().filter(Trace::isFact).count();
    List<TraceEntry.Reported> facts = recording.facts();
    facts.subList(0, facts.size() - (int) factsAmongLast).forEach(trace::keepEarlier);
    last.forEach(happening -> trace.accept(happening.entry()));
    return trace;
  }

  /** Returns a new trace to fill if the run has a violation, or if {@code always} is set. */
  public static Optional<Trace> wantedFor(RunResult result, boolean always) {
    if (!result.violations().isEmpty()) {
      return Optional.of(new Trace());
    }
    return always ? Optional.of(new Trace("end")) : Optional.empty();
  }

  Trace withStepsOf(Recording recording) {
    return of(recording, end);
  }

  private static boolean isFact(Happening happening) {
    return happening instanceof Happening.Told(TraceEntry.Reported fact);
  }

  @Override
  public void accept(TraceEntry entry) {
    seen++;
    steps.addLast(entry);
    if (steps.size() > STEPS && steps.removeFirst() instanceof TraceEntry.Reported fact) {
      keepEarlier(fact);
    }
  }

  private void keepEarlier(TraceEntry.Reported fact) {
    facts++;
    earlierFacts.addLast(fact);
    if (earlierFacts.size() > FACTS) {
      earlierFacts.removeFirst();
    }
  }

  /** Returns the retained entries in order. */
  List<TraceEntry> entries() {
    List<TraceEntry> entries = new ArrayList<>(earlierFacts);
    entries.addAll(steps);
    return entries;
  }

  /** Counts the lines before the contiguous steps of a trace file: header and earlier facts. */
  static int linesBeforeSteps(List<String> lines) {
    Matcher matcher = EARLIER_FACTS.matcher(lines.isEmpty() ? "" : lines.getFirst());
    int facts = matcher.find() ? Integer.parseInt(matcher.group(1)) : 0;
    return Math.min(lines.size(), facts + 1);
  }

  /** Describes how much of the run the trace retains. */
  public String about() {
    if (seen == steps.size()) {
      return "all " + seen + " steps up to the " + end;
    }
    String kept = facts == earlierFacts.size() ? "all" : "the last " + earlierFacts.size();
    String window = "the last " + steps.size() + " of " + seen + " steps up to the " + end;
    return earlierFacts.isEmpty() && facts > 0
        ? window
        : window + ", and " + kept + " facts before them";
  }

  /** Writes {@code trace.jsonl}: a header line, then one step per line. */
  void write(Path file) throws IOException {
    try (Writer writer = Files.newBufferedWriter(file, StandardCharsets.US_ASCII);
        JsonGenerator json = JsonHelpers.lines(writer)) {
      json.writeStartObject();
      json.writeStringProperty("about", about());
      json.writeNumberProperty("earlierFacts", earlierFacts.size());
      json.writeEndObject();
      entries().forEach(entry -> write(json, entry));
      JsonHelpers.end(json);
    }
  }

  /** Formats a step as one JSON line, without the newline. */
  static String line(TraceEntry entry) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = JsonHelpers.lines(text)) {
      write(json, entry);
    }
    return text.toString();
  }

  private static void write(JsonGenerator json, TraceEntry entry) {
    json.writeStartObject();

    switch (entry) {
      case TraceEntry.Handled handled -> handled(json, handled);
      case TraceEntry.Reported reported -> reported(json, reported);
      case TraceEntry.Sent sent -> {
        place(json, "sent", sent.event(), sent.time());
        link(json, sent.from().name(), sent.to().name(), sent.type());
        number(json, sent.message());
        json.writeStringProperty("content", sent.content());
      }
      case TraceEntry.Lost lost -> {
        place(json, "lost", lost.event(), lost.time());
        link(json, lost.from().name(), lost.to().name(), lost.type());
        number(json, lost.message());
        json.writeStringProperty("why", lost.why());
      }
    }
    json.writeEndObject();
  }

  private static void handled(JsonGenerator json, TraceEntry.Handled handled) {
    String kind = handled.kind().name().toLowerCase(Locale.ROOT);
    place(json, kind, handled.id(), handled.time());
    json.writeStringProperty("node", handled.node().name());
    handled.peer().ifPresent(peer -> json.writeStringProperty("from", peer.name()));
    json.writeStringProperty("type", handled.type());
    number(json, handled.message());
    if (!handled.content().isEmpty()) {
      json.writeStringProperty("content", handled.content());
    }
    json.writeNumberProperty("cause", handled.cause());
  }

  private static void reported(JsonGenerator json, TraceEntry.Reported reported) {
    place(json, "fact", reported.event(), reported.time());
    json.writeStringProperty("node", reported.node().name());
    json.writeStringProperty("type", reported.fact().getClass().getSimpleName());
    json.writeName("fact");
    JsonValues.value(json, reported.fact());
  }

  private static void place(JsonGenerator json, String kind, long event, long time) {
    json.writeStringProperty("step", kind);
    json.writeNumberProperty("event", event);
    json.writeNumberProperty("timeNanos", time);
  }

  /** Writes the message number, which links a delivery or a loss to its send. */
  private static void number(JsonGenerator json, long message) {
    if (message > 0) {
      json.writeNumberProperty("message", message);
    }
  }

  private static void link(JsonGenerator json, String from, String to, String type) {
    json.writeStringProperty("from", from);
    json.writeStringProperty("to", to);
    json.writeStringProperty("type", type);
  }
}
