package dev.faultline.protocols.stream.history;

import dev.faultline.protocols.stream.config.WindowConfig;
import dev.faultline.protocols.stream.connector.Event;

/** The windows of an event, by their ends. It shares no code with the operator that it checks. */
public record EventWindowAssigner(long size, long slide) {
  public static EventWindowAssigner of(WindowConfig config) {
    return new EventWindowAssigner(config.sizeMillis(), config.slideMillis());
  }

  public long[] endsOf(Event event) {
    long first = Math.floorDiv(event.timestamp() - size, slide) + 1;
    long[] ends = new long[(int) (Math.floorDiv(event.timestamp(), slide) - first + 1)];
    for (int i = 0; i < ends.length; i++) {
      ends[i] = (first + i) * slide + size;
    }
    return ends;
  }
}
