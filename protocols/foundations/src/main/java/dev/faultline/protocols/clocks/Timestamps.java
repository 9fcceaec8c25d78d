package dev.faultline.protocols.clocks;

import java.util.Collections;
import java.util.List;

/**
 * The four timestamps of an event. Those of a server's latest event are the state of its clocks.
 *
 * @param vector one entry for each server, in the order of the servers
 * @param wallMicros the server's wall clock, in microseconds since the Unix epoch
 */
public record Timestamps(long lamport, List<Integer> vector, HybridTime hybrid, long wallMicros) {
  public Timestamps {
    vector = List.copyOf(vector);
  }

  /** Returns the state of a server before its first event. */
  public static Timestamps initial(int servers) {
    return new Timestamps(0, Collections.nCopies(servers, 0), HybridTime.INITIAL, 0);
  }

  @Override
  public String toString() {
    return "Lamport "
        + lamport
        + ", vector "
        + vector
        + ", hybrid "
        + hybrid
        + ", wall "
        + HybridTime.instant(wallMicros);
  }
}
