package dev.faultline.protocols.kit;

import dev.faultline.protocols.client.Waits;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.Inline;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The settings of {@link RpcClient} and {@link DurableState}, under the keys that the built-in
 * protocols use. Add them to a configuration as an {@link Inline} component.
 *
 * @param compactEvery campaigns draw small values, which tests the protocol's snapshots
 */
@API(status = API.Status.STABLE)
public record SharedSettings(
    @About("How long a client waits for a reply before it retries; at least 1ms.")
        Duration clientRetry,
    @About("How many records a server logs between two snapshots; 0 for no compaction.")
        @Alias("snapshotEvery")
        int compactEvery) {
  /** Retries after 100 ms, and a snapshot every 1 000 records. */
  public static final SharedSettings DEFAULT = new SharedSettings(Duration.ofMillis(100), 1000);

  /** The help text of an optional {@code compactEvery}, which campaigns draw only on request. */
  @API(status = API.Status.INTERNAL)
  public static final String COMPACT_EVERY =
      "The number of records that a server appends to its own write-ahead log between snapshots; 0 or omitted for no compaction.";

  /** Validates both settings. */
  public SharedSettings {
    Require.atLeast(Duration.ofMillis(1), "clientRetry", clientRetry);
    Require.atLeast(0, "compactEvery", compactEvery);
  }

  /** Returns the defaults, with {@code clientRetry} raised to three round trips if necessary. */
  public static SharedSettings fitting(Duration roundTrip) {
    return new SharedSettings(
        Waits.fitting(DEFAULT.clientRetry, 3, roundTrip), DEFAULT.compactEvery);
  }

  /** Throws {@link IllegalArgumentException} if {@code compactEvery} is negative. */
  @API(status = API.Status.INTERNAL)
  public static void checkCompactEvery(Optional<Integer> compactEvery) {
    Require.atLeast(0, "compactEvery", compactEvery.orElse(0));
  }
}
