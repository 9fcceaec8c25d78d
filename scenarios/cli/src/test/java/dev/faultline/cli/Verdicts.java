package dev.faultline.cli;

import org.assertj.core.api.Condition;
import tools.jackson.databind.JsonNode;

/** Tells a pass with a gate's warning from a plain one. */
final class Verdicts {
  /** Matches the summary of a run. */
  static final Condition<String> WEAK_PASS =
      new Condition<>(summary -> of(summary).equals("WEAK"), "a pass on weak evidence");

  private Verdicts() {}

  /** Returns the first word of a summary, or {@code WEAK}. */
  static String of(String summary) {
    String word = summary.split("\\W", 2)[0];
    return word.equals("PASS") && summary.contains("held on weak evidence") ? "WEAK" : word;
  }

  /** Returns the verdict of a run's JSON object, or {@code weak}. */
  static String of(JsonNode result) {
    String verdict = result.get("verdict").asString();
    boolean warns =
        result
            .get("uncheckedProblems")
            .valueStream()
            .anyMatch(each -> each.get("kind").asString().equals("weakEvidence"));
    return verdict.equals("pass") && warns ? "weak" : verdict;
  }
}
