package dev.faultline.protocols.paxos;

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
 * Selects the acceptors that a thrifty proposer contacts: one quorum, or all after a timeout. It
 * avoids unresponsive acceptors until it hears from them again. This saves messages and work when
 * nothing fails, and costs a timeout when something does.
 *
 * <p>Sources: Moraru, Andersen and Kaminsky, "There Is More Consensus in Egalitarian Parliaments"
 * (SOSP 2013), section 4.2 and evaluation, for the name; Lamport and Massa, "Cheap Paxos" (DSN
 * 2004), for acceptors that are asked only when others fail.
 */
final class ThriftyQuorum {
  private final QuorumSystem quorums;
  private final List<NodeId> nearestFirst;

  /** For each key, the acceptors that have not responded to the last request. */
  private final Map<String, Set<NodeId>> unanswered = new HashMap<>();

  private final Set<NodeId> unresponsive = new TreeSet<>();

  /** The keys for which a quorum timed out, so that all acceptors are contacted. */
  private final Set<String> broadcastKeys = new TreeSet<>();

  /**
   * @param self the proposer, which prefers its own acceptor and then the next ones in order
   */
  ThriftyQuorum(QuorumSystem quorums, NodeId self) {
    this.quorums = quorums;
    List<NodeId> acceptors = quorums.members().inOrder();
    int start = Math.max(0, acceptors.indexOf(self));
    nearestFirst = new ArrayList<>(acceptors.subList(start, acceptors.size()));
    nearestFirst.addAll(acceptors.subList(0, start));
  }

  /** Returns the acceptors to send a request to. */
  List<NodeId> recipients(ToAcceptor request) {
    Phase phase = request.phase();
    List<NodeId> asked =
        broadcastKeys.contains(request.key())
            ? nearestFirst
            : quorums.leanQuorum(phase, preferred(phase));
    unanswered.put(request.key(), new TreeSet<>(asked));
    return asked;
  }

  /** Returns the responsive acceptors if they include a quorum, or else all. */
  private List<NodeId> preferred(Phase phase) {
    List<NodeId> responsive = new ArrayList<>(nearestFirst);
    responsive.removeAll(unresponsive);
    return quorums.isQuorum(phase, quorums.members().bits(responsive)) ? responsive : nearestFirst;
  }

  void onResponse(NodeId acceptor, String key) {
    unresponsive.remove(acceptor);
    Set<NodeId> left = unanswered.get(key);
    if (left != null) {
      left.remove(acceptor);
    }
  }

  /** Records that the last request for a key timed out. */
  void onTimeout(String key) {
    unresponsive.addAll(unanswered.getOrDefault(key, Set.of()));
    broadcastKeys.add(key);
  }

  void onDecided(String key) {
    unanswered.remove(key);
    broadcastKeys.remove(key);
  }
}
