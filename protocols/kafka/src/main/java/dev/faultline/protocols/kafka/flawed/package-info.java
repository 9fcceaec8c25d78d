/** Flaws of Kafka that a scenario can enable. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
