/** What consensus by groups promises on top of what Paxos promises. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.consensus.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
