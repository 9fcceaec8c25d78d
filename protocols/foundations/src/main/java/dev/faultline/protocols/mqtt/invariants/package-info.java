/** The invariants of MQTT, and the history of deliveries that they share with the figures. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.mqtt.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
