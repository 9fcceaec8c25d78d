package dev.faultline.protocols.clocks.causality;

import dev.faultline.check.Sighting;
import dev.faultline.protocols.clocks.ClockFact.Stamped;
import dev.faultline.protocols.clocks.Timestamps;
import org.jspecify.annotations.Nullable;

/** An event with its true causal past, which is computed without reading any timestamp. */
final class CausalEvent {
  final Sighting sighting;
  final Timestamps timestamps;
  final int server;

  /** The server's previous event; null for its first. */
  final @Nullable CausalEvent previous;

  /** The send of the message that this event received; null if it is no receipt. */
  final @Nullable CausalEvent send;

  private final int[] past;

  CausalEvent(
      Sighting sighting,
      int server,
      int servers,
      @Nullable CausalEvent previous,
      @Nullable CausalEvent send) {
    this.sighting = sighting;
    this.timestamps = ((Stamped) sighting.fact()).timestamps();
    this.server = server;
    this.previous = previous;
    this.send = send;
    this.past = previous == null ? new int[servers] : previous.past.clone();
    if (send != null) {
      for (int i = 0; i < servers; i++) {
        past[i] = Math.max(past[i], send.past[i]);
      }
    }
    past[server]++;
  }

  int servers() {
    return past.length;
  }

  /** Returns how many events of a server happened before this one, or are this one. */
  int pastAt(int other) {
    return past[other];
  }

  /** Returns its position among the events of its server, from 1. */
  int position() {
    return past[server];
  }

  /** Returns the direct predecessor with the higher timestamp; null if there is none. */
  @Nullable CausalEvent latestPredecessor(ScalarClock clock) {
    return previous == null || (send != null && clock.compare(send, previous) > 0)
        ? send
        : previous;
  }
}
