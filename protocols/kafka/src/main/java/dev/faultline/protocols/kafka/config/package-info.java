/**
 * Kafka's settings under their own names, with the defaults and rules of release 4.3.
 *
 * <p>The records hold what a scenario states. A component is optional where Kafka distinguishes a
 * stated value from the same default, and an accessor then gives the effective value. {@link
 * dev.faultline.protocols.kafka.config.ResolvedClusterConfig} resolves them for the nodes of a run.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.config;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
