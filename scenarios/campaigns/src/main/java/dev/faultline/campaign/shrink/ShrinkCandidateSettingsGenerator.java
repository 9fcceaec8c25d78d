package dev.faultline.campaign.shrink;

import dev.faultline.random.Distribution;
import dev.faultline.random.KeyedRandom;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Scenario;
import java.time.Duration;
import java.util.List;

/**
 * Draws the network, disk, clock and protocol settings of a shrinking candidate. They are never
 * noisier than those of the failing scenario.
 */
record ShrinkCandidateSettingsGenerator(SettingsShrinker settings) {
  private static final Duration FASTEST = Duration.ofMillis(1);

  /** A latency that is long enough for two servers to act before they hear from each other. */
  private static final Duration SLOWEST = Duration.ofMillis(30);

  /**
   * Returns the scenario with randomly simplified settings. Most often they are reset to the
   * defaults; otherwise they stay as they are, or one section or value is reset.
   */
  Scenario drawn(Scenario scenario, KeyedRandom random) {
    return switch (random.nextInt(6)) {
      case 0, 1 -> settings.plain(scenario);
      case 2 -> withLatency(settings.plain(scenario), random);
      case 3 -> withLatency(withConfig(settings.plain(scenario), scenario), random);
      case 4 -> scenario;
      default -> RandomShrinkChoices.of(simpler(scenario), random);
    };
  }

  private List<Scenario> simpler(Scenario scenario) {
    List<Scenario> simpler = settings.simpler(scenario);
    return simpler.isEmpty() ? List.of(scenario) : simpler;
  }

  /** Three times out of four, gives all messages the same random latency. */
  private static Scenario withLatency(Scenario scenario, KeyedRandom random) {
    if (random.nextInt(4) == 0) {
      return scenario;
    }
    Duration latency = RandomShrinkChoices.length(FASTEST, SLOWEST, random);
    return scenario.edited(draft -> draft.network = steady(scenario.network(), latency));
  }

  static NetworkSection steady(NetworkSection network, Duration latency) {
    return new NetworkSection(
            new Distribution.Constant(latency),
            network.loss(),
            network.duplicate(),
            network.corrupt(),
            network.burst(),
            network.fifo(),
            network.checksums(),
            network.links())
        .withTopologyOf(network)
        .over(network.tcp());
  }

  private static Scenario withConfig(Scenario scenario, Scenario origin) {
    return SettingsShrinker.withConfig(scenario, origin.system().config());
  }
}
