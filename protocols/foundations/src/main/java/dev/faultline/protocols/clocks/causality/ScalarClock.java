package dev.faultline.protocols.clocks.causality;

import dev.faultline.protocols.clocks.HybridTime;
import java.util.Comparator;

/** The clocks whose timestamps are totally ordered. */
enum ScalarClock implements Comparator<CausalEvent> {
  LAMPORT,
  HYBRID,
  WALL;

  @Override
  public int compare(CausalEvent a, CausalEvent b) {
    return switch (this) {
      case LAMPORT -> Long.compare(a.timestamps.lamport(), b.timestamps.lamport());
      case HYBRID -> compareHybrid(a.timestamps.hybrid(), b.timestamps.hybrid());
      case WALL -> Long.compare(a.timestamps.wallMicros(), b.timestamps.wallMicros());
    };
  }

  /** Does not use {@link HybridTime#compareTo}, which is part of the protocol under test. */
  private static int compareHybrid(HybridTime a, HybridTime b) {
    int byTime = Long.compare(a.micros(), b.micros());
    return byTime != 0 ? byTime : Long.compare(a.counter(), b.counter());
  }
}
