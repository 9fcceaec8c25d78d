package dev.faultline.protocols.services.config;

import dev.faultline.values.About;
import dev.faultline.values.Capacity;
import dev.faultline.values.Defaults;
import dev.faultline.values.Require;
import java.time.Duration;

/** A database with one primary. It stores no data. */
public record DatabaseSpec(
    @About("How many connections it accepts from all callers together.") Capacity maxConnections,
    @About("How long a caller keeps an unused connection open.") Duration idleTimeout,
    @About("The time from the failure of the primary until a standby is promoted; at least 2s.")
        Duration failover) {

  @Defaults
  public static final DatabaseSpec DEFAULT =
      new DatabaseSpec(new Capacity(100), Duration.ofMinutes(10), Duration.ofSeconds(30));

  public DatabaseSpec {
    Require.atLeast(1, "maxConnections", maxConnections.most());
    Require.withinADay("idleTimeout", idleTimeout);
    Require.atLeast(Duration.ofSeconds(2), "failover", failover);
  }
}
