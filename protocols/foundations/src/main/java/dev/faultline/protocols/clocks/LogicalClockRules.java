package dev.faultline.protocols.clocks;

import java.util.ArrayList;
import java.util.List;

/**
 * How the clocks advance, after Lamport, "Time, Clocks, and the Ordering of Events in a Distributed
 * System" (1978), the vector clocks of Fidge and Mattern, and Kulkarni et al., "Logical Physical
 * Clocks" (2014). Servers are given by their position in the vector.
 */
public class LogicalClockRules {
  /** Stamps a local event or a send. */
  final Timestamps tick(Timestamps own, int self, long wallMicros) {
    return new Timestamps(
        lamportTick(own.lamport()),
        vectorTick(own.vector(), self),
        hybridTick(own.hybrid(), wallMicros),
        wallMicros);
  }

  /** Stamps the receipt of a message. */
  final Timestamps receive(Timestamps own, int self, Timestamps sent, int sender, long wallMicros) {
    return new Timestamps(
        lamportReceive(own.lamport(), sent.lamport()),
        vectorTick(vectorMerge(own.vector(), sent.vector(), sender), self),
        hybridReceive(own.hybrid(), sent.hybrid(), wallMicros),
        wallMicros);
  }

  /** Lamport, IR1: the clock is incremented between any two events. */
  protected long lamportTick(long own) {
    return own + 1;
  }

  /** Lamport, IR2: a receipt is later than its send, too. */
  protected long lamportReceive(long own, long sent) {
    return lamportTick(Math.max(own, sent));
  }

  /** A server counts its events in its own entry. */
  protected List<Integer> vectorTick(List<Integer> own, int self) {
    Integer[] next = new Integer[own.size()];
    for (int i = 0; i < next.length; i++) {
      next[i] = own.get(i);
    }
    next[self]++;
    return List.of(next);
  }

  /** The receiver learns of every event that the sender knew of, on any server. */
  protected List<Integer> vectorMerge(List<Integer> own, List<Integer> sent, int sender) {
    List<Integer> merged = new ArrayList<>(own.size());
    for (int i = 0; i < own.size(); i++) {
      merged.add(own.get(i) >= sent.get(i) ? own.get(i) : sent.get(i));
    }
    return merged;
  }

  /** Kulkarni et al., figure 5: the counter grows until the wall clock has caught up. */
  protected HybridTime hybridTick(HybridTime own, long wallMicros) {
    return wallMicros > own.micros()
        ? new HybridTime(wallMicros, 0)
        : new HybridTime(own.micros(), own.counter() + 1);
  }

  /** Kulkarni et al., figure 5: its four cases amount to a tick from the later timestamp. */
  protected HybridTime hybridReceive(HybridTime own, HybridTime sent, long wallMicros) {
    return hybridTick(own.compareTo(sent) >= 0 ? own : sent, wallMicros);
  }

  /** Kulkarni et al., §4.1: a message from too far ahead is ignored, to contain a wrong clock. */
  protected boolean accepts(HybridTime sent, long wallMicros, long maxOffsetMicros) {
    return sent.micros() - wallMicros <= maxOffsetMicros;
  }

  /** After a restart, all logical clocks continue from the last event in the log. */
  protected Timestamps restore(Timestamps logged) {
    return logged;
  }
}
