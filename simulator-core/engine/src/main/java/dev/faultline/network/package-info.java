/** The simulated network: latency, loss, duplication, corruption, partitions, bandwidth and TCP. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.network;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
