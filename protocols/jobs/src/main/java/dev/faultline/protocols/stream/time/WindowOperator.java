package dev.faultline.protocols.stream.time;

import dev.faultline.protocols.stream.StreamProcessingRules;
import dev.faultline.protocols.stream.config.WindowConfig;
import dev.faultline.protocols.stream.connector.Event;
import dev.faultline.protocols.stream.connector.WindowResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Collects events by key and window until the watermark passes the window's end. */
public final class WindowOperator {
  private final StreamProcessingRules rules;
  private final long size;
  private final long slide;

  /** The events of the open windows, by the window's end and by key. */
  private final NavigableMap<Long, Map<String, List<Event>>> windows = new TreeMap<>();

  /** As in Flink, it is not part of a snapshot. */
  private long watermark = Long.MIN_VALUE;

  public WindowOperator(
      WindowConfig config, StreamProcessingRules rules, List<WindowResult> restored) {
    this.rules = rules;
    this.size = config.sizeMillis();
    this.slide = config.slideMillis();
    restored.forEach(window -> contents(window.end(), window.key()).addAll(window.events()));
  }

  /**
   * Adds an event to its windows, and passes the ends of those already complete to {@code late}.
   */
  public void add(Event event, LongConsumer late) {
    long lastStart = event.timestamp() - Math.floorMod(event.timestamp(), slide);
    for (long end = lastStart + size; end > event.timestamp(); end -= slide) {
      if (rules.isWindowComplete(end, watermark)) {
        late.accept(end);
      } else {
        contents(end, event.key()).add(event);
      }
    }
  }

  /** Emits and discards the windows that a new watermark completes, oldest first. */
  public void advanceTo(long newWatermark, Consumer<WindowResult> output) {
    watermark = newWatermark;
    while (!windows.isEmpty() && rules.isWindowComplete(windows.firstKey(), watermark)) {
      emit(windows.pollFirstEntry(), output);
    }
  }

  /** Returns a copy of the open windows. */
  public List<WindowResult> snapshot() {
    List<WindowResult> open = new ArrayList<>();
    windows.entrySet().forEach(window -> emit(window, open::add));
    return open;
  }

  public long watermark() {
    return watermark;
  }

  private void emit(
      Map.Entry<Long, Map<String, List<Event>>> window, Consumer<WindowResult> output) {
    long end = window.getKey();
    window
        .getValue()
        .forEach((key, events) -> output.accept(new WindowResult(key, end - size, end, events)));
  }

  private List<Event> contents(long end, String key) {
    return windows
        .computeIfAbsent(end, absent -> new LinkedHashMap<>())
        .computeIfAbsent(key, absent -> new ArrayList<>());
  }
}
