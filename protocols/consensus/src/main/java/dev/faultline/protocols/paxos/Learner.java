package dev.faultline.protocols.paxos;

import dev.faultline.node.Context;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.protocols.paxos.PaxosMessage.Accepted;
import dev.faultline.protocols.paxos.PaxosMessage.Decided;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.protocols.quorum.Votes;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The learner role: finds out which value is chosen (Paxos Made Simple, section 2.3). */
final class Learner {
  private final Context<?> context;
  private final PaxosRules rules;
  private final QuorumSystem quorums;
  private final PaxosTransport wires;
  private final BiConsumer<String, String> onDecided;
  private final Map<String, String> decisions = new HashMap<>();
  private final Map<String, Map<Proposal, Votes>> acceptances = new HashMap<>();

  Learner(
      Context<?> context,
      PaxosRules rules,
      QuorumSystem quorums,
      PaxosTransport wires,
      BiConsumer<String, String> onDecided) {
    this.context = context;
    this.rules = rules;
    this.quorums = quorums;
    this.wires = wires;
    this.onDecided = onDecided;
  }

  Optional<String> decision(String key) {
    return Optional.ofNullable(decisions.get(key));
  }

  int decisions() {
    return decisions.size();
  }

  void receive(NodeId acceptor, Accepted accepted) {
    String key = accepted.key();
    if (decisions.containsKey(key)) {
      return;
    }
    Votes votes =
        acceptances
            .computeIfAbsent(key, absent -> new HashMap<>())
            .computeIfAbsent(
                rules.countsFor(accepted.proposal()), absent -> new Votes(quorums, Phase.ACCEPT));
    votes.add(acceptor);
    if (rules.decide(votes)) {
      wires.chosen(key, accepted.proposal());
      learn(key, accepted.proposal(), true);
    }
  }

  void receive(Decided message) {
    if (!decisions.containsKey(message.key())) {
      learn(message.key(), message.proposal(), false);
    }
  }

  private void learn(String key, Proposal proposal, boolean counted) {
    context.report(new Learned(key, proposal, counted));
    decisions.put(key, proposal.value());
    acceptances.remove(key);
    onDecided.accept(key, proposal.value());
  }
}
