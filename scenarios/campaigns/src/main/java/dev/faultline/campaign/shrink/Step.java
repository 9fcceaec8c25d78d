package dev.faultline.campaign.shrink;

import java.util.List;

/**
 * A step that is required for a violation.
 *
 * @param time virtual nanoseconds
 * @param who the node, or {@code fault}
 * @param what in a few words
 * @param facts the facts that the node then reported, as text
 */
public record Step(long time, String who, String what, List<String> facts) {
  static final String ARRIVES = " arrives";
  static final String FIRES = " fires";

  public Step {
    facts = List.copyOf(facts);
  }

  /** Returns whether this is a message or a timer that led to no fact. */
  boolean isRoutine() {
    return facts.isEmpty() && (what.endsWith(ARRIVES) || what.endsWith(FIRES));
  }
}
