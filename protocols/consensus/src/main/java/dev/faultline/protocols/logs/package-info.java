/** Embeds Raft or Multi-Paxos in another system as its replicated log; the scenario picks which. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.logs;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
