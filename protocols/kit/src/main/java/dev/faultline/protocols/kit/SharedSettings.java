package dev.faultline.protocols.kit;

import dev.faultline.protocols.client.Waits;
import dev.faultline.values.About;
import dev.faultline.values.Inline;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The settings of {@link RpcClient} and {@link DurableState}, under the keys that the built-in
 * protocols use. Add them to a configuration as an {@link Inline} component.
 *
 * @param compactEvery optional, so that campaigns randomize it only on request
 */
@API(status = API.Status.STABLE)
public record SharedSettings(
    @About("How long a client waits for a reply before it retries; at least 1ms.")
        Duration clientRetry,
    @About(COMPACT_EVERY) Optional<Integer> compactEvery) {
  /** Retries after 100 ms, and no compaction. */
  public static final SharedSettings DEFAULT =
      new SharedSettings(Duration.ofMillis(100), Optional.empty());

  /** The help text of {@code compactEvery}, for configurations that declare it themselves. */
  public static final String COMPACT_EVERY =
      "The number of records that a server appends to its own write-ahead log between snapshots; 0 or omitted for no compaction.";

  /** Validates both settings. */
  public SharedSettings {
    Require.atLeast(Duration.ofMillis(1), "clientRetry", clientRetry);
    checkCompactEvery(compactEvery);
  }

  /** Returns the defaults, with {@code clientRetry} raised to three round trips if necessary. */
  public static SharedSettings fitting(Duration roundTrip) {
    return new SharedSettings(Waits.fitting(DEFAULT.clientRetry, 3, roundTrip), Optional.empty());
  }

  /** Throws {@link IllegalArgumentException} if {@code compactEvery} is negative. */
  public static void checkCompactEvery(Optional<Integer> compactEvery) {
    Require.atLeast(0, "compactEvery", compactEvery.orElse(0));
  }
}
