package dev.faultline.explore.search;

import dev.faultline.explore.model.NodeStep;
import dev.faultline.values.IntList;
import java.util.List;

/**
 * What an input does to a node in one state, with one result of each random choice. It includes the
 * node's messages to itself, the syncs of a fast disk, and the restart after a crash.
 *
 * @param sends the ids of the messages to other nodes
 * @param facts the id of the facts that any monitor observes, or {@link MonitorTable#NO_FACTS}
 * @param isIdle whether it changes nothing
 */
record Transition(
    List<NodeStep> steps, int next, IntList sends, int facts, boolean isIdle, boolean hasThrown) {}
