package dev.faultline.protocols.kit;

import dev.faultline.values.Require;
import java.util.Optional;

/** Settings that have the same key and meaning in all protocols. */
public final class SharedSettings {
  /**
   * The help text of the setting {@code Optional<Integer> compactEvery}. The setting is optional so
   * that stored scenarios can omit it, and campaigns randomize it only on request.
   */
  public static final String COMPACT_EVERY =
      "How many records a server appends to its own write-ahead log from one snapshot to the next; 0 or absent for no compaction.";

  private SharedSettings() {}

  /** Throws {@link IllegalArgumentException} if {@code compactEvery} is negative. */
  public static void checkCompactEvery(Optional<Integer> compactEvery) {
    Require.atLeast(0, "compactEvery", compactEvery.orElse(0));
  }
}
