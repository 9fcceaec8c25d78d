package com.example.leasecache;

import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.values.About;
import dev.faultline.values.Inline;
import java.time.Duration;

/** The settings of {@code leasecache}. */
public record LeaseCacheConfig(
    @About("How long a lease lasts, and so how long an unreachable cache can delay a write.")
        Duration leaseTerm,
    @About("How often the origin repeats invalidations and looks for expired leases.")
        Duration invalidateRetry,
    @Inline SharedSettings shared) {
  public LeaseCacheConfig {
    if (!leaseTerm.isPositive()) {
      throw new IllegalArgumentException("leaseTerm must be positive");
    }
    if (!invalidateRetry.isPositive()) {
      throw new IllegalArgumentException("invalidateRetry must be positive");
    }
  }
}
