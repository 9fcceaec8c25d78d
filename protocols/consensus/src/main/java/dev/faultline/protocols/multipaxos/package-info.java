/**
 * Multi-Paxos: a sequence of consensus decisions, one for each slot, under a leader that runs the
 * first phase once for all of them, and a key-value store that executes what was chosen.
 *
 * <p>Sources, cited by section throughout: Lamport, "Paxos Made Simple" (2001); van Renesse and
 * Altinbuken, "Paxos Made Moderately Complex" (ACM Computing Surveys, 2015); Lamport, Malkhi and
 * Zhou, "Reconfiguring a State Machine" (SIGACT News, 2010); Chandra, Griesemer and Redstone,
 * "Paxos Made Live" (PODC 2007); Howard, Malkhi and Spiegelman, "Flexible Paxos" (OPODIS 2016).
 *
 * <p>Read {@link dev.faultline.protocols.multipaxos.MultiPaxosRules} next to sections 2 and 3 of
 * Paxos Made Simple, then {@link dev.faultline.protocols.multipaxos.MultiPaxosNode}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.multipaxos;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
