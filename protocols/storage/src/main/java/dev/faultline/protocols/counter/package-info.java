/** Counters on one server, on a replicated log, or as CRDTs that converge by gossip. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.counter;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
