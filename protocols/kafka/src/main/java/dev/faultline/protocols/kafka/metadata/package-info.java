/** The cluster metadata that the controller maintains, and that brokers and clients cache. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.metadata;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
