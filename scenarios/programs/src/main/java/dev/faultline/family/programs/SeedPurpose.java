package dev.faultline.family.programs;

import dev.faultline.campaign.swarm.PinnedScenarioSections;
import dev.faultline.program.config.ProgramConfig;
import dev.faultline.scenario.FuzzSection.Kept;

/**
 * What the faults of a seed test. Some episodes need a seed of their own. Such seeds are evenly
 * spaced instead of random, so that a short campaign has some too.
 */
enum SeedPurpose {
  /** Any mix of episodes. */
  MIXED,

  /** Graceful shutdowns. Other faults would cut them short, or excuse what they lose. */
  SHUTDOWNS,

  /**
   * Outages of dependencies at first uses. A later restart of the caller would erase what these
   * have left in its memory.
   */
  FIRST_USE_OUTAGES;

  static SeedPurpose of(long seed, PinnedScenarioSections pinned, ProgramConfig config) {
    if (pinned.includes(Kept.FAULTS)) {
      return MIXED;
    }
    boolean hasDependencies =
        config.startups().values().stream().anyMatch(each -> !each.dependsOn().isEmpty());
    return switch (Math.floorMod(seed, 10)) {
      case 4 -> SHUTDOWNS;
      case 7 -> hasDependencies ? FIRST_USE_OUTAGES : MIXED;
      default -> MIXED;
    };
  }
}
