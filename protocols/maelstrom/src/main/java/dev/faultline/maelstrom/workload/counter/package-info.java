/** The workloads {@code g-counter} and {@code pn-counter}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.maelstrom.workload.counter;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
