/**
 * Replication: the leader's ISR and high watermark, the follower's fetcher, and reads of the log.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.replica;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
