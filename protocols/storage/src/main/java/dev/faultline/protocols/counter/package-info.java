/**
 * Counters: on one server, on a replicated log, and as G-counter and PN-counter that converge by
 * gossip.
 */
@NullMarked
package dev.faultline.protocols.counter;

import org.jspecify.annotations.NullMarked;
