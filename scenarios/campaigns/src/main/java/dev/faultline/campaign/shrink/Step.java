package dev.faultline.campaign.shrink;

import java.util.List;

/**
 * A step that is required for a violation.
 *
 * @param time virtual nanoseconds
 * @param who the node, or {@code fault}
 * @param what in a few words
 * @param facts the facts that the node then reported, as text
 * @param isRoutine whether it is a message or a timer of the protocol that led to no fact
 */
public record Step(long time, String who, String what, List<String> facts, boolean isRoutine) {

  public Step {
    facts = List.copyOf(facts);
  }
}
