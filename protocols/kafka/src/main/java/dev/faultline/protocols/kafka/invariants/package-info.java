/** The checks of what Kafka promises under a run's settings. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
