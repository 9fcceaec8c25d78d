package dev.faultline.history;

import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/**
 * A period in which a node was leader.
 *
 * @param term in which it led; newer is greater
 * @param from virtual nanoseconds
 * @param to when it stepped down or stopped, or another node became leader in a newer term; the end
 *     of the run for the last leader
 */
@API(status = API.Status.STABLE)
public record LeaderSpan(NodeId node, long term, long from, long to) {}
