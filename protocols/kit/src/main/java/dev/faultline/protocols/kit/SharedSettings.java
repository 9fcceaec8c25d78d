package dev.faultline.protocols.kit;

import dev.faultline.values.Require;
import java.util.Optional;

/** Settings that have the same key and meaning in all protocols. */
public final class SharedSettings {
  /**
   * The description of {@code Optional<Integer> compactEvery}. It is optional so that scenarios are
   * stored without it, and campaigns draw it only on request.
   */
  public static final String COMPACT_EVERY =
      "How many records a server appends to its own write-ahead log from one snapshot to the next; 0 or absent for no compaction.";

  private SharedSettings() {}

  /** Throws {@link IllegalArgumentException} if {@code compactEvery} is negative. */
  public static void checkCompactEvery(Optional<Integer> compactEvery) {
    Require.atLeast(0, "compactEvery", compactEvery.orElse(0));
  }
}
