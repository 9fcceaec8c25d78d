package dev.faultline.protocols.consensus;

import dev.faultline.protocols.paxos.SynodView;
import dev.faultline.values.NodeId;

/**
 * The observable state of a server.
 *
 * @param group the number of its group
 * @param leader the presumed leader of its group
 * @param synod its state as a Paxos proposer, acceptor and learner
 */
public record ConsensusView(int group, NodeId leader, SynodView synod) {}
