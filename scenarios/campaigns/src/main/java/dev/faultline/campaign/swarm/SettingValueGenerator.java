package dev.faultline.campaign.swarm;

import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.ConfigContracts;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Varied;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Draws a new value for a protocol setting, based only on its type. Integers are biased towards 1
 * and other small values. All timeouts are scaled by one factor, and timeout ranges are narrowed so
 * that timers collide. A list of servers gets a random subset, and a type that implements {@code
 * Varied} supplies its own alternative values.
 */
final class SettingValueGenerator {
  private static final double UNCHANGED_PROBABILITY = 0.5;
  private static final List<Double> TIME_SCALES = List.of(1.0, 1.0, 0.5, 0.2, 0.1);
  private static final List<Integer> NARROWINGS = List.of(1, 1, 3, 10, 30, 30);
  private static final int MAX_COUNT = 8;

  /** The clock error bounds to draw from, for systems that rely on one. */
  private static final List<Drift> CLOCK_ERRORS =
      List.of(Drift.parse("1%"), Drift.parse("10%"), Drift.parse("30%"));

  private final double timeScale;

  private final ConfigGenerationMode mode;
  private final List<NodeId> servers;

  /** Creates the generator for the protocol settings of one seed; there is at least one server. */
  SettingValueGenerator(List<NodeId> servers, SeededRandom random) {
    this.servers = servers;
    this.mode = ConfigGenerationMode.draw(random.at("mood"));
    this.timeScale = random.at("tempo").pick(TIME_SCALES);
  }

  /**
   * Draws a value of the same type, or returns the value itself if the type has no rule.
   *
   * @param value the configured value; an integer is passed as a {@code Long}
   */
  Object draw(Object value, SeededRandom random) {
    boolean unchanged = isUnchanged(random);
    return switch (value) {
      case Duration wait -> scaled(wait, timeScale);
      case DurationRange range -> range(range, random.pick(NARROWINGS));
      case Long count when !unchanged -> count(count, random);
      case Boolean truth when mode == ConfigGenerationMode.GUARDED -> true;
      case Boolean truth when !unchanged -> random.chance(0.5);
      case Enum<?> constant when !unchanged -> anyConstant(constant, random);
      case Drift error when !unchanged -> random.pick(CLOCK_ERRORS);
      case Varied varied when !unchanged -> anyVariant(varied, random);
      default -> value;
    };
  }

  private Varied anyVariant(Varied setting, SeededRandom random) {
    List<? extends Varied> variants = ConfigContracts.variants(setting, servers);
    return variants.isEmpty() ? setting : random.pick(variants);
  }

  /** Draws uniformly from the constants of the same enum. */
  static Object anyConstant(Enum<?> constant, SeededRandom random) {
    return random.pick(Arrays.asList(constant.getDeclaringClass().getEnumConstants()));
  }

  /** Draws one of the variants of a section that the scenario omits, about half of the time. */
  Optional<?> drawSection(Varied defaults, SeededRandom random) {
    List<? extends Varied> variants = ConfigContracts.variants(defaults, servers);
    boolean absent =
        variants.isEmpty() || (mode != ConfigGenerationMode.GUARDED && isUnchanged(random));
    return absent ? Optional.empty() : Optional.of(random.pick(variants));
  }

  /** Replaces a setting's list of servers with a random subset of all, about half of the time. */
  Object drawServers(Object listed, SeededRandom random) {
    if (isUnchanged(random)) {
      return listed;
    }
    int first = random.at("first").between(0, servers.size() - 1);
    return IntStream.range(0, random.at("count").between(1, servers.size()))
        .map(place -> (first + place) % servers.size())
        .sorted()
        .mapToObj(servers::get)
        .toList();
  }

  private boolean isUnchanged(SeededRandom random) {
    return mode == ConfigGenerationMode.PLAIN
        || random.at("unchanged").chance(UNCHANGED_PROBABILITY);
  }

  private DurationRange range(DurationRange range, int narrowing) {
    Duration least = scaled(range.min(), timeScale);
    Duration width = scaled(range.max(), timeScale).minus(least).dividedBy(narrowing);
    return new DurationRange(least, least.plus(width));
  }

  /** Scales a time that is given as an integer, like the other timeouts; it stays above 0. */
  long scaled(long time) {
    return time <= 0 ? time : Math.max(1, Math.round((double) time * timeScale));
  }

  private static Duration scaled(Duration wait, double factor) {
    return Duration.ofNanos((long) (wait.toNanos() * factor));
  }

  private static long count(long usual, SeededRandom random) {
    long most = usual > 1 ? Math.min(usual, MAX_COUNT) : MAX_COUNT;
    return random.at("least").chance(0.5) ? 1 : random.between(1, (int) most);
  }
}
