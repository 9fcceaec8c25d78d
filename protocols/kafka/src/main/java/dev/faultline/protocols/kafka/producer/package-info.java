/** The producer: batching, retries, idempotence and transactions, and the application around it. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.producer;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
