/** The invariants of Multi-Paxos (Paxos Made Simple, sections 2 and 3). */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.multipaxos.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
