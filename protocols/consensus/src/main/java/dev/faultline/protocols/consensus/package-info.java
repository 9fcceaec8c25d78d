/**
 * Consensus by groups and votes: servers vote inside their groups, groups vote between each other,
 * and enough groups decide.
 *
 * <p>Sources: Kumar, "Hierarchical Quorum Consensus" (IEEE Transactions on Computers 40, 9, 1991)
 * for the votes; Lamport, "Paxos Made Simple" (2001) for what is voted on.
 *
 * <p>Read {@link dev.faultline.protocols.consensus.ConsensusNode} first: it explains the message
 * flow and why it is safe.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.consensus;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
