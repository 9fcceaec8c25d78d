package dev.faultline.campaign.score;

import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.search.Search;
import dev.faultline.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Formats a score as JSON. Seeds are strings, because JavaScript numbers lack 64 bits. */
public final class ScoreJson {
  private static final JsonMapper MAPPER =
      JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

  private final Score score;

  private ScoreJson(Score score) {
    this.score = score;
  }

  /**
   * Returns the score as one JSON object, with a newline at the end.
   *
   * @param first what {@code fuzz} finds with default settings
   * @param score the results under the special conditions that each flaw needs
   * @param version of this program
   * @param command the command that reproduces the score
   * @param machine that wall times were measured on
   */
  public static String of(
      DefaultScore first, Score score, String version, String command, String machine) {
    return of(Optional.of(first), score, version, command, machine);
  }

  private static String of(
      Optional<DefaultScore> first, Score score, String version, String command, String machine) {
    ObjectNode root = MAPPER.createObjectNode();
    ScorePlan plan = score.plan();
    root.put("protocol", plan.protocol());
    root.put("version", version);
    root.put("command", command);
    root.put("machine", machine);
    root.put("baseSeed", Long.toString(plan.baseSeed()));
    root.put("campaigns", plan.campaigns());
    root.put("seedsPerCampaign", plan.seeds());
    first.ifPresent(found -> DefaultFuzzScoreJson.write(found, root.putObject("defaultCampaign")));
    ScoreJson json = new ScoreJson(score);
    json.flaws(root.putArray("flaws"));
    json.overall(root.putArray("overall"));
    json.baseline(root.putArray("correct"));
    return MAPPER.writeValueAsString(root) + "\n";
  }

  private void flaws(ArrayNode flaws) {
    for (StrategyResults tally : score.tallies()) {
      ObjectNode flaw = flaws.addObject();
      flaw.put("flaw", tally.flaw().id());
      flaw.put("strategy", tally.search().toString());
      flaw.put(
          "profile", score.plan().bases().profile(tally.flaw()).map(Scenario::name).orElse(null));
      flaw.put("caught", tally.caught());
      flaw.put("median", tally.seedsAt(0.5));
      if (tally.search() == score.plan().searches().get(0)) {
        shrunk(flaw.putArray("shrunk"), score.shrunk().getOrDefault(tally.flaw().id(), List.of()));
      }
      score.ratio(tally).ifPresent(ratio -> ratio(flaw.putObject("againstRandom"), ratio));
      campaigns(flaw.putArray("hunts"), tally.hunts());
    }
  }

  private static void shrunk(ArrayNode failures, List<ShrunkFailureSize> shrunk) {
    for (ShrunkFailureSize failure : shrunk) {
      failures
          .addObject()
          .put("significantSteps", failure.steps())
          .put("wallMillis", failure.wallNanos() / 1_000_000);
    }
  }

  private static void campaigns(ArrayNode campaigns, List<FlawSearchResult> hunts) {
    hunts.forEach(hunt -> write(hunt, campaigns.addObject()));
  }

  static ObjectNode write(FlawSearchResult hunt, ObjectNode campaign) {
    return campaign
        .put("seeds", hunt.seeds())
        .put("check", hunt.caught().map(FlawSearchResult.Caught::check).orElse(null))
        .put("events", hunt.events())
        .put("wallMillis", hunt.wallNanos() / 1_000_000);
  }

  static void write(SeedCounts counts, ObjectNode node) {
    node.put("seeds", counts.total()).put("failed", counts.failed());
    node.put("undecided", counts.undecided()).put("idle", counts.idle());
  }

  private void overall(ArrayNode overall) {
    for (Search search : score.plan().searches()) {
      score
          .overall(search)
          .ifPresent(ratio ->
              ratio(
                  overall.addObject().put("strategy", search.toString()).putObject("againstRandom"),
                  ratio));
    }
  }

  private static void ratio(ObjectNode node, Ratio ratio) {
    node.put("ratio", ratio.value());
    if (ratio.hasInterval()) {
      node.put("low", ratio.low()).put("high", ratio.high());
    } else {
      node.putNull("low").putNull("high");
    }
  }

  private void baseline(ArrayNode correct) {
    for (ControlRunResult patrol : score.patrols()) {
      ObjectNode node = correct.addObject();
      node.put("strategy", patrol.search().toString());
      node.put("profile", patrol.profile().orElse(null));
      write(patrol.counts(), node);
      node.put("events", patrol.events());
      node.put("wallMillis", patrol.wallNanos() / 1_000_000);
      alarms(node.putArray("falseAlarms"), patrol.alarms());
    }
  }

  private static void alarms(ArrayNode alarms, List<FailureGroup> groups) {
    for (FailureGroup group : groups) {
      alarms
          .addObject()
          .put("check", group.shape().check())
          .put("shape", group.shape().text())
          .put("count", group.count())
          .put("seed", Long.toString(group.seeds().get(0)));
    }
  }
}
