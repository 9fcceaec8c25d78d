/** Kafka's requests and responses, and the connections that carry them. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.rpc;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
