package dev.faultline.protocols.threephase;

import dev.faultline.protocols.threephase.ThreePhaseDurableState.Vote;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The termination state of a transaction that is in doubt at this server. */
final class InDoubtTransaction {
  final Vote vote;

  /** Whether this server has restarted since it voted. */
  final boolean wasDown;

  /** The other servers that have been suspected since this server voted. */
  final SortedSet<NodeId> down = new TreeSet<>();

  /** The states that participants have reported. */
  final SortedMap<NodeId, Progress> states = new TreeMap<>();

  /** Whether the coordinator is suspected or has lost the transaction. */
  boolean orphan;

  /** Whether this server has taken over as the transaction's coordinator. */
  boolean tookOver;

  InDoubtTransaction(Vote vote, boolean wasDown) {
    this.vote = vote;
    this.wasDown = wasDown;
  }

  Txid id() {
    return vote.branch().id();
  }

  List<NodeId> participants() {
    return vote.branch().participants();
  }

  /** Returns the new coordinator: the first participant that has been up since it voted. */
  NodeId successor() {
    return participants().stream().filter(each -> !down.contains(each)).findFirst().orElseThrow();
  }

  /** Returns whether all participants that have stayed up have reported their state. */
  boolean isComplete() {
    return participants().stream()
        .allMatch(each -> states.containsKey(each) || down.contains(each));
  }

  /** Returns the participants that have durably pre-committed. */
  List<NodeId> committable() {
    return states.keySet().stream()
        .filter(each -> states.get(each) == Progress.COMMITTABLE)
        .toList();
  }
}
