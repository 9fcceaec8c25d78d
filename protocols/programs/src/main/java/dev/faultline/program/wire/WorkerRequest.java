package dev.faultline.program.wire;

import dev.faultline.trace.StructuralHash;
import dev.faultline.values.Hash;

/**
 * An event for one process.
 *
 * @param seed decides the order of threads during this event
 */
public record WorkerRequest(
    long process,
    long nanoTime,
    long epochNanos,
    long seed,
    boolean isDiskFull,
    CallWatch watch,
    ProcessInputEvent input)
    implements WorkerCommand {
  /** Returns the id of a run's process, given its number in that run. */
  public static long processId(long run, int number) {
    return run << Integer.SIZE | number;
  }

  public static long runOf(long process) {
    return process >>> Integer.SIZE;
  }

  /**
   * Returns a hash of the whole request, which is the same in every JVM. Reflection is too slow for
   * what every event has.
   */
  public long digest() {
    long hash = Hash.combine(Hash.combine(process, nanoTime), Hash.combine(epochNanos, seed));
    hash = Hash.combine(hash, (isDiskFull ? 1 : 0) + (watch.isProfiling() ? 2 : 0));
    hash = Hash.combine(hash, watch.awaited().isEmpty() ? 0 : StructuralHash.of(watch));
    return input
            instanceof
            ProcessInputEvent.Receive(String peer, TcpSegment.Data(int socket, String payload))
        ? Hash.combine(
            Hash.combine(hash, peer.hashCode()), Hash.combine(socket, payload.hashCode()))
        : Hash.combine(hash, StructuralHash.of(input));
  }
}
