/** The latency, availability and cost metrics of a run, and the gates that check them. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.metrics;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
