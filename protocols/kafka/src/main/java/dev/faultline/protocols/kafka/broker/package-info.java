/** The broker process: its registration with the controller, and the dispatch of requests. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.broker;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
