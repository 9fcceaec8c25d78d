/** The consumer: fetching, group membership, offset commits, and the application's poll loop. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.consumer;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
