/**
 * Single-decree Paxos: for each key, servers agree on one of the values that were proposed. Each
 * key is an instance of its own.
 *
 * <p>Source, cited by section throughout: Lamport, "Paxos Made Simple" (ACM SIGACT News 32, 4,
 * December 2001): "the paper". Quorums that need not be majorities: Howard, Malkhi and Spiegelman,
 * "Flexible Paxos" (2016).
 *
 * <p>Read {@link dev.faultline.protocols.paxos.PaxosRules} next to section 2 of the paper, then
 * {@link dev.faultline.protocols.paxos.PaxosNode}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.paxos;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
