/** The declaration of the protocol {@code mqtt}, with its flaws and figures. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.mqtt.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
