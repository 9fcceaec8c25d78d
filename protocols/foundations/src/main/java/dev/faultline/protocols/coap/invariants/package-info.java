/** The invariants of CoAP. They measure time on the clock of the node that they check. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.coap.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
