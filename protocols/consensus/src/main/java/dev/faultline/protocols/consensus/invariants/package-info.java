/** The invariants that group consensus adds to those of Paxos. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.consensus.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
