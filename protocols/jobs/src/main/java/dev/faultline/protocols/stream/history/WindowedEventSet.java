package dev.faultline.protocols.stream.history;

import dev.faultline.protocols.stream.StreamJobSetup;
import dev.faultline.protocols.stream.connector.Event;
import dev.faultline.protocols.stream.connector.WindowResult;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/** A set of pairs of an event and one of its windows, with one bit for each pair. */
public final class WindowedEventSet {
  private final long slide;
  private final int windowsPerEvent;
  private final @Nullable BitSet[] offsets;

  public WindowedEventSet(StreamJobSetup setup) {
    this.slide = setup.config().window().slideMillis();
    this.windowsPerEvent = (int) Math.ceilDiv(setup.config().window().sizeMillis(), slide);
    this.offsets = new BitSet[setup.cluster().inputPartitions() * windowsPerEvent];
  }

  /** Adds a pair, and returns whether it is new. */
  public boolean add(Event event, long windowEnd) {
    BitSet bits = offsets(event, windowEnd);
    boolean isNew = !bits.get((int) event.offset());
    bits.set((int) event.offset());
    return isNew;
  }

  public void addAll(WindowResult result) {
    for (Event event : result.events()) {
      add(event, result.end());
    }
  }

  public boolean contains(Event event, long windowEnd) {
    return offsets(event, windowEnd).get((int) event.offset());
  }

  /** Returns how many of a result's events the set contains. */
  public int count(WindowResult result) {
    int count = 0;
    for (Event event : result.events()) {
      count += contains(event, result.end()) ? 1 : 0;
    }
    return count;
  }

  public boolean containsAll(WindowResult result) {
    return count(result) == result.events().size();
  }

  private BitSet offsets(Event event, long windowEnd) {
    // The modulus matters only for an event in a wrong window, which an invariant reports.
    int index =
        event.partition() * windowsPerEvent
            + Math.floorMod((windowEnd - 1 - event.timestamp()) / slide, windowsPerEvent);
    BitSet bits = offsets[index];
    if (bits == null) {
      bits = new BitSet();
      offsets[index] = bits;
    }
    return bits;
  }
}
