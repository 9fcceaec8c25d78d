package dev.faultline.reports.story;

import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.trace.TraceEntry.Reported;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The actions that may share a sentence: those of the nodes that got one broadcast and reacted
 * alike, or a single one.
 *
 * @param actions in the order in which they began; not empty
 */
record ActionGroup(List<NodeAction> actions) {
  Handler first() {
    return actions.getFirst().first();
  }

  NodeAction best() {
    return Collections.max(actions, Comparator.comparingDouble(NodeAction::score));
  }

  Stream<Handler> handlers() {
    return actions.stream().flatMap(action -> action.handlers().stream());
  }

  Stream<Reported> facts() {
    return actions.stream().flatMap(NodeAction::facts);
  }
}
