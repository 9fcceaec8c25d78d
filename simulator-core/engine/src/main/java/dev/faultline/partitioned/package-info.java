/** The figures of a partitioned log: lost and duplicated records, leaders, lag and rebalances. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.partitioned;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
