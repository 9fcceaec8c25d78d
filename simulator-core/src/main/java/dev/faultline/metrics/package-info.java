/** Latency, availability and cost of a run, and the thresholds that a run can be held to. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.metrics;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
