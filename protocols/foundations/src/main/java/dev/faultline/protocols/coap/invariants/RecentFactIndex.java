package dev.faultline.protocols.coap.invariants;

import dev.faultline.check.Sighting;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The sightings of one lifetime, by token or message ID. */
final class RecentFactIndex {
  private final long lifetimeNanos;
  private final Map<Long, Timed> oldestFirst = new LinkedHashMap<>();

  private record Timed(Sighting sighting, long time) {}

  RecentFactIndex(long lifetimeNanos) {
    this.lifetimeNanos = lifetimeNanos;
  }

  /** Adds a sighting, unless its key has one that has not expired, which it then returns. */
  @Nullable Sighting putIfAbsent(long key, Sighting sighting, long now) {
    Iterator<Timed> oldest = oldestFirst.values().iterator();
    while (oldest.hasNext() && now - oldest.next().time() >= lifetimeNanos) {
      oldest.remove();
    }
    Timed earlier = oldestFirst.putIfAbsent(key, new Timed(sighting, now));
    return earlier == null ? null : earlier.sighting();
  }

  void remove(long key) {
    oldestFirst.remove(key);
  }

  void clear() {
    oldestFirst.clear();
  }
}
