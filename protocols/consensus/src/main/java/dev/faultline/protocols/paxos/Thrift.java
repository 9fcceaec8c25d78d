package dev.faultline.protocols.paxos;

import dev.faultline.protocols.paxos.PaxosMessage.Accept;
import dev.faultline.protocols.paxos.PaxosMessage.Prepare;
import dev.faultline.protocols.paxos.PaxosMessage.ToAcceptor;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Whom a thrifty proposer asks: one quorum, and all acceptors once that quorum was silent. It
 * leaves out those that were silent where it can, until it hears from them. That saves messages and
 * work as long as nothing fails, and costs the proposer's patience when something does.
 *
 * <p>Sources: Moraru, Andersen and Kaminsky, "There Is More Consensus in Egalitarian Parliaments"
 * (SOSP 2013), section 4.2 and evaluation, for the name; Lamport and Massa, "Cheap Paxos" (DSN
 * 2004), for acceptors that are asked only when others fail.
 */
final class Thrift {
  private final QuorumSystem quorums;
  private final List<NodeId> nearestFirst;

  /** Who has been asked about a key and not answered. */
  private final Map<String, Set<NodeId>> unanswered = new HashMap<>();

  private final Set<NodeId> silent = new TreeSet<>();

  /** Keys about which a quorum was silent: everybody is asked. */
  private final Set<String> wide = new TreeSet<>();

  /**
   * @param self the proposer, which prefers itself, and then those that come after it
   */
  Thrift(QuorumSystem quorums, NodeId self) {
    this.quorums = quorums;
    List<NodeId> acceptors = quorums.members().inOrder();
    int start = Math.max(0, acceptors.indexOf(self));
    nearestFirst = new ArrayList<>(acceptors.subList(start, acceptors.size()));
    nearestFirst.addAll(acceptors.subList(0, start));
  }

  /** Whom to ask. */
  List<NodeId> audience(ToAcceptor request) {
    Phase phase =
        switch (request) {
          case Prepare prepare -> Phase.PREPARE;
          case Accept accept -> Phase.ACCEPT;
        };
    List<NodeId> asked =
        wide.contains(request.key()) ? nearestFirst : quorums.leanQuorum(phase, preferred(phase));
    unanswered.put(request.key(), new TreeSet<>(asked));
    return asked;
  }

  /** Those that were not silent, when they are enough. */
  private List<NodeId> preferred(Phase phase) {
    List<NodeId> heard = new ArrayList<>(nearestFirst);
    heard.removeAll(silent);
    return quorums.isQuorum(phase, quorums.members().bits(heard)) ? heard : nearestFirst;
  }

  /** An acceptor has answered. */
  void heard(NodeId acceptor, String key) {
    silent.remove(acceptor);
    Set<NodeId> left = unanswered.get(key);
    if (left != null) {
      left.remove(acceptor);
    }
  }

  /** Those that were asked about a key have been waited for in vain. */
  void silent(String key) {
    silent.addAll(unanswered.getOrDefault(key, Set.of()));
    wide.add(key);
  }

  /** A key is decided. */
  void end(String key) {
    unanswered.remove(key);
    wide.remove(key);
  }
}
