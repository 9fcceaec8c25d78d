package dev.faultline.output.fuzz;

import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.swarm.BaseScenarioSeedSelector;
import dev.faultline.values.Hash;
import dev.faultline.values.SeedParser;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the options {@code --seeds} and {@code --base-seed}. */
public final class SeedsOption {
  private static final Pattern RANGE = Pattern.compile("(-?[0-9]+)\\.\\.(-?[0-9]+)");
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]+");

  private SeedsOption() {}

  /**
   * Parses a seed count or range.
   *
   * @param seeds how many, from the base seed on; or {@code A..B}, both included
   * @param base the first seed: a number, or any other text, which is hashed; 1 by default
   * @throws IllegalArgumentException when the text is malformed or selects no seed
   */
  public static Seeds parse(String seeds, Optional<String> base) {
    Matcher range = RANGE.matcher(seeds);
    if (range.matches()) {
      if (base.isPresent()) {
        throw new IllegalArgumentException(
            "--base-seed cannot be combined with the range --seeds " + seeds);
      }
      return between(number(range.group(1)), number(range.group(2)), seeds);
    }
    if (!NUMBER.matcher(seeds).matches()) {
      throw new IllegalArgumentException(
          "--seeds: expected a number or a range such as 1..1000, got '" + seeds + "'");
    }
    long count = number(seeds);
    if (count < 1) {
      throw new IllegalArgumentException("--seeds: expected at least one seed, got " + count);
    }
    return new Seeds(first(base), count);
  }

  /** Returns an endless range of seeds from a base seed, which is given as for {@link #parse}. */
  public static Seeds from(Optional<String> base) {
    return new Seeds(first(base), Long.MAX_VALUE);
  }

  private static Seeds between(long first, long last, String seeds) {
    if (last < first || last - first < 0 || last - first == Long.MAX_VALUE) {
      throw new IllegalArgumentException(
          "--seeds: expected a range from a smaller to a larger seed, got '" + seeds + "'");
    }
    return new Seeds(first, last - first + 1);
  }

  private static long number(String text) {
    try {
      return SeedParser.parse(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("--seeds: " + text + " is out of range", e);
    }
  }

  /** Parses the base seed. Other text, such as a commit id, is hashed to at most 15 digits. */
  private static long first(Optional<String> base) {
    try {
      return base.map(SeedParser::parse).orElse(1L);
    } catch (NumberFormatException e) {
      return BaseScenarioSeedSelector.next(Hash.of(base.orElseThrow()) >>> 15);
    }
  }
}
