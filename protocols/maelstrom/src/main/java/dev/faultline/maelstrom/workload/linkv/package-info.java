/** The workload {@code lin-kv}: linearizable registers with compare-and-set. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.maelstrom.workload.linkv;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
