package dev.faultline.workload;

import dev.faultline.values.NodeId;
import java.time.Duration;
import org.apiguardian.api.API;

/**
 * One operation of an explicit workload.
 *
 * @param at when it starts (or is scheduled, while the client is busy)
 * @param client who performs it
 * @param operation a record of the service
 */
@API(status = API.Status.STABLE)
public record PlannedOperation(Duration at, NodeId client, Record operation) {}
