/** The invariants of counters. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.counter.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
