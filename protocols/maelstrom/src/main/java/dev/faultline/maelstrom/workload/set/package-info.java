/** The workloads {@code broadcast} and {@code g-set}, which both test a grow-only set. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.maelstrom.workload.set;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
