/** Code that Raft, Paxos and Multi-Paxos share, and that no other protocol family needs. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.consensus.common;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
