/** The declaration of the protocol {@code coap}, with its flaws and figures. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.coap.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
