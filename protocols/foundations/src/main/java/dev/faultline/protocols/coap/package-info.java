/**
 * Confirmable messages of CoAP. Section numbers refer to RFC 7252. Read {@code CoapRules} first,
 * then {@code CoapRequestSender} and {@code CoapServer}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.coap;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
