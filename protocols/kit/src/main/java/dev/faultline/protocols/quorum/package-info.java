/**
 * Quorum systems: which sets of servers decide. A protocol asks a {@link
 * dev.faultline.protocols.quorum.QuorumSystem}; a configuration holds a {@link
 * dev.faultline.protocols.quorum.Quorum}.
 *
 * <p>Sources: Gifford, "Weighted Voting for Replicated Data" (SOSP 1979); Kumar, "Hierarchical
 * Quorum Consensus" (IEEE Transactions on Computers, 1991); Howard, Malkhi and Spiegelman,
 * "Flexible Paxos: Quorum Intersection Revisited" (OPODIS 2016), for counts and grids that differ
 * between the phases.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.quorum;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
