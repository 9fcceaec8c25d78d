package dev.faultline.workload;

import dev.faultline.fault.FaultSpan;
import java.util.List;

/**
 * The state of the servers and faults when the fault phase ends.
 *
 * @param saturated whether an open loop left a server no idle time, so that even early successes
 *     were late
 * @param queued the messages and jobs that an open loop left in the queues of all servers
 * @param faults those that can hold up operations
 */
public record FaultPhaseEnd(boolean saturated, long queued, List<FaultSpan> faults) {}
