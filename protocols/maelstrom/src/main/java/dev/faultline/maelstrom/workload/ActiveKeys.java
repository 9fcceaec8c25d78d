package dev.faultline.maelstrom.workload;

import dev.faultline.service.Chooser;
import dev.faultline.workload.WorkloadSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The keys that are in use, as in Elle's generator. Each slot holds one key, and is drawn twice as
 * often as the slot before it. The writes to a key have the values 1, 2, 3 and so on, and after the
 * last one its slot gets the next unused key.
 */
public final class ActiveKeys {
  /** Elle's default for {@code --key-count}. */
  public static final int DEFAULT_COUNT = 10;

  /** The weights of this many slots fit a long; any others would be drawn once in 2^62 times. */
  private static final int MAX_WEIGHTED_SLOTS = 62;

  /** A write of a value that its key has not had. */
  public record Write(long key, long value) {}

  private final WorkloadSettings.Keys keys;
  private final int maxWritesPerKey;

  /** The next write of each slot that has had one; never iterated. */
  private final Map<Long, Write> nextWrites = new HashMap<>();

  private long unusedKey;

  public ActiveKeys(WorkloadSettings.Keys keys, int maxWritesPerKey) {
    this.keys = keys;
    this.maxWritesPerKey = maxWritesPerKey;
    this.unusedKey = keys.count();
  }

  public long drawKey(Chooser choose) {
    return nextWrite(drawSlot(choose)).key();
  }

  /** Draws a write; empty if the key had its last one, and has now been replaced. */
  public Optional<Write> drawWrite(Chooser choose) {
    long slot = drawSlot(choose);
    Write write = nextWrite(slot);
    if (write.value() > maxWritesPerKey) {
      nextWrites.put(slot, new Write(unusedKey++, 1));
      return Optional.empty();
    }
    nextWrites.put(slot, new Write(write.key(), write.value() + 1));
    return Optional.of(write);
  }

  private Write nextWrite(long slot) {
    return nextWrites.getOrDefault(slot, new Write(slot, 1));
  }

  private long drawSlot(Chooser choose) {
    int weighted = Math.min(keys.count(), MAX_WEIGHTED_SLOTS);
    int highestBit = Long.SIZE - 1 - Long.numberOfLeadingZeros(choose.number((1L << weighted) - 1));
    return (long) keys.count() - weighted + highestBit;
  }
}
