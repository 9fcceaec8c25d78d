/** The workload {@code kafka}: append-only logs that clients send to and poll. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.maelstrom.workload.kafka;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
