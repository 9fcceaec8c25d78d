/** The meters of a run: lost and duplicated records, leaders, lag, stalls and rebalances. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.metrics;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
