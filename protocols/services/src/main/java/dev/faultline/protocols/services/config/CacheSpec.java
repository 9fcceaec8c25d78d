package dev.faultline.protocols.services.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.Optional;

/** A read-through cache. Each pod caches the workload's keys, and a new process starts empty. */
public record CacheSpec(
    @About(
            "The share of requests that can be cached, and so the hit rate of a warm cache without expiry.")
        Share hitRate,
    @About("How long an entry is valid; for ever if omitted.") Optional<Duration> ttl,
    @About("Whether concurrent misses for one key wait for a single fill.") boolean coalescing) {

  @Defaults
  public static final CacheSpec DEFAULT = new CacheSpec(new Share(0.9), Optional.empty(), false);

  public CacheSpec {
    ttl.ifPresent(time -> Require.atLeast(Duration.ofMillis(1), "ttl", time));
  }
}
