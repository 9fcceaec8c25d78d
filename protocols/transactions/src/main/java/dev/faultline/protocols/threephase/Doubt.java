package dev.faultline.protocols.threephase;

import dev.faultline.protocols.threephase.ServerLog.Vote;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** A transaction that a server voted for and knows no decision about. */
final class Doubt {
  final Vote vote;

  /** Was this server down since it voted? */
  final boolean wasDown;

  /** Which others were? */
  final SortedSet<NodeId> down = new TreeSet<>();

  /** How far participants are, as they say. */
  final SortedMap<NodeId, Progress> states = new TreeMap<>();

  /** Is the coordinator dead, or has it forgotten the transaction? */
  boolean orphan;

  /** Is this server the new coordinator? */
  boolean tookOver;

  Doubt(Vote vote, boolean wasDown) {
    this.vote = vote;
    this.wasDown = wasDown;
  }

  Txid id() {
    return vote.branch().id();
  }

  List<NodeId> participants() {
    return vote.branch().participants();
  }

  /** Who takes over: the first that has been up since it voted. */
  NodeId successor() {
    return participants().stream().filter(each -> !down.contains(each)).findFirst().orElseThrow();
  }

  /** Has everybody told how far it is who has been up since it voted? */
  boolean isComplete() {
    return participants().stream()
        .allMatch(each -> states.containsKey(each) || down.contains(each));
  }

  /** Who will not forget that all voted for the transaction. */
  List<NodeId> committable() {
    return states.keySet().stream()
        .filter(each -> states.get(each) == Progress.COMMITTABLE)
        .toList();
  }
}
