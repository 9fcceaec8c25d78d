/** The log of one replica: record batches, leader epochs, producer state and retention. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.log;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
