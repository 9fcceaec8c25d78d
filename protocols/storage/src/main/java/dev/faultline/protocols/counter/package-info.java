/**
 * Counters: on one server, on a replicated log, and as G-counter and PN-counter that converge by
 * gossip.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.counter;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
