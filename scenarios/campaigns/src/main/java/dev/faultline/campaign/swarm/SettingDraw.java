package dev.faultline.campaign.swarm;

import dev.faultline.random.Luck;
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
 * Draws another value for a setting of a protocol, from its type alone. Counts like to be 1, or at
 * least small, also where none was said; waits change together, and ranges become narrow, so that
 * what they keep apart meets. Lists of servers name some of them, and a type that knows its
 * variants is asked for them.
 */
final class SettingDraw {
  private static final double UNCHANGED = 0.5;
  private static final List<Double> TEMPOS = List.of(1.0, 1.0, 0.5, 0.2, 0.1);
  private static final List<Integer> NARROWINGS = List.of(1, 1, 3, 10, 30, 30);
  private static final int FEW = 8;

  /** How wrong clocks may be, where a system relies on it. */
  private static final List<Drift> ERRORS =
      List.of(Drift.parse("1%"), Drift.parse("10%"), Drift.parse("30%"));

  /** All waits are so many times as long. */
  private final double tempo;

  private final SettingMood mood;
  private final List<NodeId> servers;

  /**
   * @param servers of the system, at least one
   * @param luck of all settings
   */
  SettingDraw(List<NodeId> servers, Luck luck) {
    this.servers = servers;
    this.mood = SettingMood.draw(luck.at("mood"));
    this.tempo = luck.at("tempo").pick(TEMPOS);
  }

  /**
   * A value of the same type; the value itself where no other suggests itself.
   *
   * @param value of the configuration, a whole number as a {@code Long}
   */
  Object draw(Object value, Luck luck) {
    boolean unchanged = isUnchanged(luck);
    return switch (value) {
      case Duration wait -> scaled(wait, tempo);
      case DurationRange range -> range(range, luck.pick(NARROWINGS));
      case Long count when !unchanged -> count(count, luck);
      case Boolean truth when mood == SettingMood.GUARDED -> true;
      case Boolean truth when !unchanged -> luck.chance(0.5);
      case Enum<?> constant when !unchanged ->
          luck.pick(Arrays.asList(constant.getDeclaringClass().getEnumConstants()));
      case Drift error when !unchanged -> luck.pick(ERRORS);
      case Varied varied when !unchanged -> luck.pick(varied.variants(servers));
      default -> value;
    };
  }

  /**
   * A section that the scenario leaves out: for half of the settings, a variant of its defaults.
   */
  Optional<?> drawSection(Varied defaults, Luck luck) {
    List<? extends Varied> variants = defaults.variants(servers);
    boolean absent = variants.isEmpty() || (mood != SettingMood.GUARDED && isUnchanged(luck));
    return absent ? Optional.empty() : Optional.of(luck.pick(variants));
  }

  /** Some of the servers instead of those that a setting lists, for half of the settings. */
  Object drawServers(Object listed, Luck luck) {
    if (isUnchanged(luck)) {
      return listed;
    }
    int first = luck.at("first").whole(0, servers.size() - 1);
    return IntStream.range(0, luck.at("count").whole(1, servers.size()))
        .map(place -> (first + place) % servers.size())
        .sorted()
        .mapToObj(servers::get)
        .toList();
  }

  private boolean isUnchanged(Luck luck) {
    return mood == SettingMood.PLAIN || luck.at("unchanged").chance(UNCHANGED);
  }

  private DurationRange range(DurationRange range, int narrowing) {
    Duration least = scaled(range.min(), tempo);
    Duration width = scaled(range.max(), tempo).minus(least).dividedBy(narrowing);
    return new DurationRange(least, least.plus(width));
  }

  private static Duration scaled(Duration wait, double factor) {
    return Duration.ofNanos((long) (wait.toNanos() * factor));
  }

  private static long count(long usual, Luck luck) {
    long most = usual > 1 ? Math.min(usual, FEW) : FEW;
    return luck.at("least").chance(0.5) ? 1 : luck.whole(1, (int) most);
  }
}
