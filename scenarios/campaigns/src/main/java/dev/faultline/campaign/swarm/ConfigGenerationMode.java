package dev.faultline.campaign.swarm;

import dev.faultline.random.SeededRandom;
import java.util.List;

/**
 * How the protocol settings of one seed are drawn as a whole. Drawing each setting independently
 * would rarely give the default configuration or enable all safeguards, and some bugs need that.
 */
enum ConfigGenerationMode {
  /** Boolean, enum and integer settings keep the scenario's values; timeouts still change. */
  PLAIN,

  /** Every boolean setting is true, and every optional section is enabled. */
  GUARDED,

  /** Each setting is drawn independently. */
  MIXED;

  private static final List<ConfigGenerationMode> WEIGHTED =
      List.of(PLAIN, GUARDED, MIXED, MIXED, MIXED);

  static ConfigGenerationMode draw(SeededRandom random) {
    return random.pick(WEIGHTED);
  }
}
