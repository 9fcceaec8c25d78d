package dev.faultline.campaign.swarm;

import dev.faultline.random.Luck;
import java.util.List;

/**
 * A bias for all settings of one seed. Independent draws would rarely give the default
 * configuration or enable all safeguards, and some bugs need that.
 */
enum ConfigBias {
  /** Switches, choices and counts keep the scenario's values; timeouts still change. */
  PLAIN,

  /** Every switch and optional section is enabled. */
  GUARDED,

  /** Each setting is drawn independently. */
  MIXED;

  private static final List<ConfigBias> WEIGHTED = List.of(PLAIN, GUARDED, MIXED, MIXED, MIXED);

  static ConfigBias draw(Luck luck) {
    return luck.pick(WEIGHTED);
  }
}
