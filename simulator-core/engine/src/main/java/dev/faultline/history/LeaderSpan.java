package dev.faultline.history;

import dev.faultline.values.NodeId;

/**
 * A period in which a node was leader.
 *
 * @param term in which it led; newer is greater
 * @param from virtual nanoseconds
 * @param to when it stepped down or stopped, or another node became leader in a newer term; the end
 *     of the run for the last leader
 */
public record LeaderSpan(NodeId node, long term, long from, long to) {}
