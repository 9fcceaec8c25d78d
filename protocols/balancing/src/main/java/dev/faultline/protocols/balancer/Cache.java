package dev.faultline.protocols.balancer;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** An LRU cache of keys for one incarnation of a server. A miss costs extra work. */
public final class Cache {
  private final Settings settings;
  private final SequencedSet<Long> keys = new LinkedHashSet<>();

  public record Settings(
      @About("The capacity in keys; the least recently used key is evicted. 1 to 1000000.")
          int size,
      @About("The extra work for a cache miss; at most 24h.") Duration missPenalty) {

    @Defaults public static final Settings DEFAULT = new Settings(1000, Duration.ofMillis(10));

    public Settings {
      Require.between("size", size, 1, 1_000_000);
      Require.withinADay("missPenalty", missPenalty);
    }
  }

  Cache(Settings settings) {
    this.settings = settings;
  }

  /** Marks a key as most recently used, and returns the extra work in nanoseconds. */
  long fetch(long key) {
    boolean hit = keys.contains(key);
    keys.addLast(key);
    if (keys.size() > settings.size()) {
      keys.removeFirst();
    }
    return hit ? 0 : settings.missPenalty().toNanos();
  }
}
