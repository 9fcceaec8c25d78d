/** The invariants of Paxos (Paxos Made Simple, section 2), checked on each fact. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.paxos.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
