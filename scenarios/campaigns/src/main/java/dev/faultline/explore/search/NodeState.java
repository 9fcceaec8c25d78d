package dev.faultline.explore.search;

import dev.faultline.explore.model.NodeStep;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A state of one node. The node itself is not kept; replaying its steps restores it.
 *
 * @param steps those that follow the parent's
 * @param seeds how many random generators have affected it; see {@link TransitionRunner}
 * @param inputs its own steps that the bounds can allow
 * @param isPassive whether it waits for nothing but messages, whatever the bounds
 */
record NodeState(
    int node,
    @Nullable NodeState parent,
    List<NodeStep> steps,
    long hash,
    long seeds,
    List<Input> inputs,
    boolean isUp,
    boolean isPassive,
    boolean isWaiting) {}
