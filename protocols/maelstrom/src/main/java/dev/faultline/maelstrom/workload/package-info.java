/** What a workload implements, and Maelstrom's workloads. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.maelstrom.workload;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
