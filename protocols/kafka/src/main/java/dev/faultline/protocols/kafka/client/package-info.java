/** What producers and consumers share: cached metadata, and requests to coordinators. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.client;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
