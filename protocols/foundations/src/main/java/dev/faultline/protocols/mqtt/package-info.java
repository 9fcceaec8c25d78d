/**
 * MQTT 3.1.1 with one broker, publishing devices and subscribers. Section numbers are those of the
 * OASIS standard. Read {@code Session} first: it has the three delivery protocols, which are the
 * same at both ends of both hops.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.mqtt;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
