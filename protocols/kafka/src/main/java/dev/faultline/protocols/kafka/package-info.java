/** A model of Apache Kafka 4: the facts that its nodes report, and its safety rules. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
