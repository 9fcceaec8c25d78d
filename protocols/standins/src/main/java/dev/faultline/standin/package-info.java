/**
 * Main classes for the roles that a service under test talks to: {@link Postgres}, {@link Redis},
 * {@link Http} and {@link Kafka}. They are ordinary programs and know nothing of the simulator.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.standin;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
