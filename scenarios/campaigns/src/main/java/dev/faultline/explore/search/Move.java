package dev.faultline.explore.search;

import dev.faultline.explore.model.NodeStep;
import dev.faultline.schedule.Action;
import java.util.List;

/**
 * An edge between two global states.
 *
 * @param steps those of one node
 * @param fate that of the message of the first step, if it has one
 */
record Move(List<NodeStep> steps, Action.Fate fate) {}
