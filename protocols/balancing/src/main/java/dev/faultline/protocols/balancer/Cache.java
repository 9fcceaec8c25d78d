package dev.faultline.protocols.balancer;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** The keys that one life of a server has worked on last. Any other key costs more work. */
public final class Cache {
  private final Settings settings;
  private final SequencedSet<Long> keys = new LinkedHashSet<>();

  public record Settings(
      @About("How many keys it holds; the least recently used goes. 1 to 1000000.") int size,
      @About("How much more work a key is that it does not hold; at most 24h.")
          Duration missPenalty) {

    @Defaults public static final Settings DEFAULT = new Settings(1000, Duration.ofMillis(10));

    public Settings {
      Require.between("size", size, 1, 1_000_000);
      Require.withinADay("missPenalty", missPenalty);
    }
  }

  Cache(Settings settings) {
    this.settings = settings;
  }

  /** Makes a key the latest, and says how much work that is, in nanoseconds. */
  long fetch(long key) {
    boolean hit = keys.contains(key);
    keys.addLast(key);
    if (keys.size() > settings.size()) {
      keys.removeFirst();
    }
    return hit ? 0 : settings.missPenalty().toNanos();
  }
}
