package dev.faultline.protocols.raft;

import dev.faultline.node.Context;
import dev.faultline.protocols.raft.RaftMessage.AppendAccepted;
import dev.faultline.protocols.raft.RaftMessage.InstallSnapshot;
import dev.faultline.protocols.raft.RaftMessage.SnapshotWanted;
import dev.faultline.protocols.replicated.Item;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * A follower's side of a snapshot's way: figure 13, "InstallSnapshot, receiver". Pieces arrive in
 * any order, more than once or not at all; the answers tell the leader where to go on. What is here
 * of a snapshot serves its next leader, too: snapshots of the same entries are the same.
 */
final class SnapshotReceiver {
  private final Context<RaftMessage> context;
  private final RaftRules rules;
  private final Storage storage;
  private final ServerState state;
  private final Commits commits;

  /** The beginning of the snapshot that is on its way. A crash loses it. */
  private final List<Item> items = new ArrayList<>();

  private long lastIndex;
  private long lastTerm;

  /** The term of the leader that sent it. */
  private long sentIn;

  SnapshotReceiver(
      Context<RaftMessage> context,
      RaftRules rules,
      Storage storage,
      ServerState state,
      Commits commits) {
    this.context = context;
    this.rules = rules;
    this.storage = storage;
    this.state = state;
    this.commits = commits;
  }

  /** Tells the leader of an older term that its time is over (receiver, step 1). */
  void refuseOldTerm(NodeId leader, InstallSnapshot request) {
    ask(leader, request, 0, RaftMessage.NO_ROUND);
  }

  /** Takes a piece from the current leader. */
  void receive(NodeId leader, InstallSnapshot request) {
    RaftLog log = storage.log();
    long ownTerm = log.termAt(request.lastIndex());
    if (rules.covers(log.snapshotIndex(), ownTerm, request.lastIndex(), request.lastTerm())) {
      commits.commitAsTold(request.lastIndex(), request.lastIndex());
      accept(leader, request);
    } else if (collect(request) && request.last()) {
      commits.install(
          new Snapshot(
              lastIndex, lastTerm, request.configuration(), request.configurationIndex(), items));
      items.clear();
      accept(leader, request);
    } else {
      ask(leader, request, items.size(), request.round());
    }
  }

  /**
   * Keeps a piece that comes next (receiver, steps 2 to 4).
   *
   * @return was it the one?
   */
  private boolean collect(InstallSnapshot request) {
    if (request.term() == sentIn && request.lastIndex() < lastIndex) {
      return false; // late: the leader has gone on to a newer one
    }
    sentIn = request.term();
    if (request.lastIndex() != lastIndex || request.lastTerm() != lastTerm) {
      lastIndex = request.lastIndex();
      lastTerm = request.lastTerm();
      items.clear();
    }
    boolean next = rules.isNextPiece(request.offset(), items.size());
    if (next) {
      items.addAll(request.items());
    }
    return next;
  }

  private void accept(NodeId leader, InstallSnapshot request) {
    AppendAccepted answer = new AppendAccepted(state.term(), request.lastIndex(), request.round());
    rules.whenAppended(storage, () -> context.send(leader, answer));
  }

  private void ask(NodeId leader, InstallSnapshot request, long offset, long round) {
    SnapshotWanted answer = new SnapshotWanted(state.term(), request.lastIndex(), offset, round);
    rules.whenDurable(storage, () -> context.send(leader, answer));
  }
}
