package dev.faultline.explore.search;

import dev.faultline.explore.model.NodeStep;

/**
 * A message or a step of a node's own, with which a transition begins.
 *
 * @param node the index of the node
 * @param order sorts the messages in flight; of those with the same one, only the first can arrive
 * @param sender the index of a message's sender
 */
record Input(int id, int node, NodeStep step, Budgets.Budget budget, int order, int sender) {}
