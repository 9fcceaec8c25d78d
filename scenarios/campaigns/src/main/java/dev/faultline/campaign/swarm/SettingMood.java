package dev.faultline.campaign.swarm;

import dev.faultline.random.Luck;
import java.util.List;

/**
 * How the settings of a system lean. Each drawn for itself, they would hardly ever all be as people
 * have them, or all safeguards be on, and some bugs need that.
 */
enum SettingMood {
  /** Switches, choices and counts are as the scenario has them; waits change all the same. */
  PLAIN,

  /** Whatever can be switched on is. */
  GUARDED,

  /** Each setting is drawn for itself. */
  MIXED;

  private static final List<SettingMood> MOODS = List.of(PLAIN, GUARDED, MIXED, MIXED, MIXED);

  static SettingMood draw(Luck luck) {
    return luck.pick(MOODS);
  }
}
