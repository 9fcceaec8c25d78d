package dev.faultline.campaign.score;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Formats a {@link DefaultScore} as JSON, with the result of every campaign. */
final class DefaultFuzzScoreJson {
  private DefaultFuzzScoreJson() {}

  static void write(DefaultScore score, ObjectNode root) {
    root.put("campaigns", score.plan().campaigns());
    root.put("seedsPerCampaign", score.plan().seeds());
    root.put("found", score.found());
    root.put("medianSeeds", score.medianSeeds());
    root.put("medianCpuSeconds", seconds(score.medianCpuNanos()));
    if (score.judgesByHistory()) {
      root.putObject("byHistory")
          .put("seedsPerCampaign", score.plan().historySeeds())
          .put("found", score.foundByHistory(score.plan().campaigns()))
          .put("foundAtLeastOnce", score.foundByHistory(1));
    }
    ScoreJson.write(score.correct(), root.putObject("correct"));
    ArrayNode flaws = root.putArray("flaws");
    score.tallies().forEach(tally -> flaw(tally, flaws.addObject()));
  }

  private static void flaw(DefaultCampaignResults tally, ObjectNode flaw) {
    flaw.put("flaw", tally.flaw().id());
    flaw.put("median", tally.hunts().seedsAt(0.5));
    flaw.put("medianCpuSeconds", seconds(tally.cpuNanos()));
    ArrayNode campaigns = flaw.putArray("hunts");
    for (DefaultCampaignResult encounter : tally.encounters()) {
      ObjectNode campaign = campaigns.addObject();
      ScoreJson.write(encounter.hunt(), campaign)
          .put("differing", encounter.differing())
          .put("tried", encounter.tried())
          .put("failed", encounter.failed())
          .put("cpuSeconds", seconds(encounter.cpuNanos()));
      encounter
          .byHistory()
          .ifPresent(hunt -> ScoreJson.write(hunt, campaign.putObject("byHistory")));
    }
  }

  private static @Nullable Double seconds(OptionalLong nanos) {
    return nanos.isPresent() ? nanos.getAsLong() / 1e9 : null;
  }
}
