/**
 * Paxos with hierarchical quorums: a value is chosen by a majority of groups, each of which votes
 * by a majority of its members.
 *
 * <p>Sources: Kumar, "Hierarchical Quorum Consensus" (IEEE Transactions on Computers 40, 9, 1991);
 * Lamport, "Paxos Made Simple" (2001).
 *
 * <p>Read {@link dev.faultline.protocols.consensus.ConsensusNode} first: it explains the message
 * flow and why it is safe.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.consensus;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
