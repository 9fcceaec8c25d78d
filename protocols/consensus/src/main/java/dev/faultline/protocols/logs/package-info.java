/** Raft or Multi-Paxos inside another system, whichever its scenario says. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.logs;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
