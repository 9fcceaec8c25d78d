package dev.faultline.history;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/**
 * A stretch of time in which a node led the others.
 *
 * @param term in which it led; newer is greater
 * @param from virtual nanoseconds
 * @param to when it stepped down or stopped, or somebody led in a newer term; the end of the run
 *     for the last one
 */
@API(status = API.Status.STABLE)
public record LeaderSpan(NodeId node, long term, long from, long to) {}
