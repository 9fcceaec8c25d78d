package dev.faultline.output.record;

import dev.faultline.execution.TraceStepFormatter;
import dev.faultline.trace.TraceEntry;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares the steps of a run with those of a recorded trace, and keeps the first difference. */
public final class TraceComparison implements Consumer<TraceEntry> {
  private static final Pattern EVENT = Pattern.compile("\"event\":([0-9]{1,18})");

  /** Matches the message number in a trace line. Traces from early builds of Faultline lack it. */
  private static final Pattern NUMBER = Pattern.compile(",\"message\":[0-9]+");

  /** Matches the content of a message, which earlier versions did not decode. */
  private static final Pattern CONTENT =
      Pattern.compile(",\"content\":\"(?:[^\"\\\\]++|\\\\.)*+\"");

  /** Matches the preview of a segment's bytes. */
  private static final Pattern PREVIEW = Pattern.compile(", bytes=[0-9]+, text=");

  private final List<String> recorded;
  private final long first;
  private int next;
  private @Nullable Difference difference;

  /**
   * The first step that differs, with its event number and time in virtual nanoseconds.
   *
   * @param recorded the recorded step in JSON, or a text saying that the recording had ended
   * @param now the replayed step in JSON
   */
  public record Difference(long event, long time, String recorded, String now) {}

  TraceComparison(List<String> trace) {
    List<String> steps = trace.subList(Trace.linesBeforeSteps(trace), trace.size());
    // The first event of the window may have lost its first steps.
    this.first = steps.isEmpty() ? 0 : event(steps.getFirst());
    this.recorded =
        first <= 1 ? steps : steps.stream().filter(line -> event(line) > first).toList();
  }

  private static long event(String line) {
    Matcher matcher = EVENT.matcher(line);
    return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
  }

  @Override
  public void accept(TraceEntry entry) {
    boolean covered = first <= 1 || TraceStepFormatter.event(entry) > first;
    if (!covered || difference != null) {
      return;
    }
    String now = Trace.line(entry);
    String before = next < recorded.size() ? recorded.get(next) : "nothing: the run was over";
    next++;
    if (!before.equals(now)
        && !before.equals(NUMBER.matcher(now).replaceFirst(""))
        && !isDecodingOf(before, now)) {
      difference = new Difference(TraceStepFormatter.event(entry), entry.time(), before, now);
    }
  }

  private static boolean isDecodingOf(String before, String now) {
    return PREVIEW.matcher(before).find()
        && !PREVIEW.matcher(now).find()
        && CONTENT.matcher(before).replaceFirst("").equals(CONTENT.matcher(now).replaceFirst(""));
  }

  /** The first difference within the recorded steps. */
  public Optional<Difference> difference() {
    return Optional.ofNullable(difference);
  }
}
