package dev.faultline.junit;

import dev.faultline.campaign.Seeds;
import java.util.Optional;

/** The system properties that select the seeds of a test. */
final class SeedSystemProperties {
  private static final String SEED = "faultline.seed";
  private static final String SEEDS = "faultline.seeds";

  private SeedSystemProperties() {}

  /** The option that runs a seed and no other. */
  static String option(long seed) {
    return "-D" + SEED + "=" + seed;
  }

  /** The seed that is being debugged, whose test must run users' code only once. */
  static Optional<Long> only() {
    return property(SEED);
  }

  /**
   * The seeds that the properties name.
   *
   * @param usual the test's own seeds
   * @throws IllegalArgumentException if a property is invalid
   */
  static Seeds orElse(Seeds usual) {
    return only()
        .map(seed -> new Seeds(seed, 1))
        .or(() -> property(SEEDS).map(count -> new Seeds(usual.first(), count)))
        .orElse(usual);
  }

  private static Optional<Long> property(String name) {
    String text = System.getProperty(name);
    try {
      return Optional.ofNullable(text).map(Long::valueOf);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(
          "the system property " + name + " must be a whole number, got '" + text + "'", e);
    }
  }
}
